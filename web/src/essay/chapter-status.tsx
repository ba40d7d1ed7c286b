/** At a chapter's end: what it still lacks, with a link to each thing. */
import { anchorOf, type Requirement } from '../lessons/path/chapter-progress';
import { wasAssisted } from '../site/position';
import { wasMissed } from '../state/learner/essay';
import { filled, WORDS } from './words';

/** Empty if the learner has not tried it yet. */
export function lackOf({ kind, id, left }: Requirement): string {
  const words = WORDS.course;
  if (kind === 'level') return wasAssisted(id) ? words.assisted : '';
  if (kind !== 'question') return filled(words.toGo, { left });

  if (!wasMissed(id)) return '';
  return left === 1 ? words.needsOne : filled(words.needsMore, { left });
}

function titleOf(requirement: Requirement): string {
  const place = document.getElementById(anchorOf(requirement))!;
  return place.getAttribute('aria-label') ?? place.querySelector(':scope > span:last-child')!.textContent;
}

export function ChapterStatus({ unmet, endsCourse }: { unmet: Requirement[]; endsCourse: boolean }) {
  const words = WORDS.course;

  return (
    <>
      <p role="status" data-done={unmet.length === 0}>
        {unmet.length > 0 ? words.left : words.done}{' '}
        {endsCourse && (
          <>
            {words.finished} <a href="#next">{words.whatNext}</a>
          </>
        )}
      </p>
      {unmet.length > 0 && (
        <ul>
          {unmet.map((requirement) => (
            <li key={anchorOf(requirement)}>
              <a href={`#${anchorOf(requirement)}`}>{titleOf(requirement)}</a> {lackOf(requirement)}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
