/** A link from a rule's switch to the "What if?" question that makes the same change. */
import gallery from '../../../../crate/what-if/src/gallery.json';

export function WhatIfLink({ rule, isShort = false }: { rule: string; isShort?: boolean }) {
  const question = [...gallery.questions, ...gallery.switches].find((one) => one.rule === rule);
  if (!question) return null;

  const label = `What if? ${question.title}`;
  return (
    <a href={`#what-if.${question.id}`} title={label}>
      {isShort ? 'What if?' : label}
    </a>
  );
}
