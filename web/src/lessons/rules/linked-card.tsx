/** The rules card, with links from each line to its chapter and to Raft without it. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { RuleBox, RuleLine } from '../../../build/site/rule-card';
import { whatIfFragment } from '../../share/what-if-link';
import { addressOf } from '../../site/activity';
import { HARMLESS, RULE_COLUMNS, WITHOUT } from '../../site/rule-lines';
import { CHAPTERS, chaptersRead } from '../../state/learner/essay';
import { rulesAddress } from '../../state/places/what-if';

export function LinkedCard() {
  const root = useRef<HTMLDivElement>(null);
  const address = rulesAddress.value;
  useEffect(() => {
    const first = root.current?.querySelector<HTMLElement>('[data-linked="true"] .rules-sentence');
    first?.scrollIntoView({ block: 'center' });
    first?.focus({ preventScroll: true });
  }, [address]);

  return (
    <div ref={root} class="rules-card">
      {RULE_COLUMNS.map((boxes, nth) => (
        <div key={nth} class="rules-column">
          {boxes.map((box) => (
            <Box key={box.title} {...box} />
          ))}
        </div>
      ))}
    </div>
  );
}

function Box({ title, groups }: RuleBox) {
  return (
    <section class="rules-box">
      <h3>{title}</h3>
      {groups.map((group) => (
        <div key={group.title}>
          <h4>{group.title}</h4>
          {group.lines.map((line) => (
            <Line key={line.name} {...line} />
          ))}
        </div>
      ))}
    </section>
  );
}

function Line({ name, chapter, field, sentence, paper, isNested }: RuleLine) {
  const chapterIndex = CHAPTERS.findIndex(({ id }) => id === chapter);
  const isAdded = chaptersRead().includes(chapter);
  const chapterName = `Ch. ${chapterIndex + 1}: ${CHAPTERS[chapterIndex]!.title}`;
  const chapterLabel = isAdded ? chapterName : `${chapterName} (not read yet)`;

  const address = `#rules.${name}`;
  const isLinked = [address, `#rules.${chapter}`].includes(rulesAddress.value);
  const sentenceId = `rule-${name}`;
  const pieces = sentence.split('`').map((piece, nth) => (nth % 2 === 1 ? <code>{piece}</code> : piece));

  return (
    <div
      class="rules-line"
      data-added={isAdded}
      data-linked={isLinked}
      data-nested={isNested}
      data-field={field !== ''}
    >
      <a
        class="rules-chapter"
        href={addressOf('read', chapter)}
        title={chapterLabel}
        aria-label={chapterLabel}
      >
        Ch. {chapterIndex + 1}
      </a>
      {field && <code>{field}</code>}
      <a class="rules-sentence" id={sentenceId} href={address}>
        {pieces} <small>{paper}</small>
      </a>
      {name in WITHOUT && <WithoutLink name={name} describedBy={sentenceId} />}
    </div>
  );
}

function WithoutLink({ name, describedBy }: { name: string; describedBy: string }) {
  const without = WITHOUT[name]!;
  const [address, setAddress] = useState(typeof without === 'string' ? without : '#what-if.rules');
  useEffect(() => {
    if (typeof without === 'string') return;
    void whatIfFragment({ view: 'answer', change: `${name} = ${without.expression}` }).then(setAddress);
  }, []);

  return (
    <a class="rules-without" href={address} aria-describedby={describedBy}>
      {HARMLESS.includes(name) ? 'Change it' : 'Break it'}
    </a>
  );
}
