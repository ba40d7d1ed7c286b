/** The map of the chapters: what each teaches, what its mark requires, and where the reader is. */
import { adopt } from '../../adopt';
import type { Activity } from '../../site/activity';
import { CORE, PARTS, practiceOf } from '../../site/catalog';
import { wasAssisted } from '../../site/position';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { isMet, requirementsOf, type Requirement } from './chapter-progress';
import css from './path-map.css?inline';
import { placeOf, progressOf } from './path-progress';

adopt(css);

interface MapProps {
  next: Activity | undefined;
  openPractice: (chapter: Activity) => void;
}

export function PathMap(props: MapProps) {
  return (
    <section class="path" aria-label="Chapters">
      {PARTS.map(({ title, chapters }) => (
        <div key={title} class="path-part">
          <h3>{title}</h3>
          <ol>
            {chapters.map((chapter) => (
              <Chapter key={chapter.id} chapter={chapter} {...props} />
            ))}
          </ol>
        </div>
      ))}
    </section>
  );
}

function Chapter({ chapter, next, openPractice }: MapProps & { chapter: Activity }) {
  const { id, title, summary, address } = chapter;
  const { isDone, isRight, label } = progressOf(chapter);
  const isNext = id === next?.id;

  return (
    <li class="path-chapter" data-seen={isDone} data-right={isRight} data-next={isNext}>
      <a class="path-read" href={address} aria-current={isNext ? 'step' : undefined}>
        <span class="path-number" title={label}>
          {isRight ? <Icon name="ok" size={14} /> : CORE.indexOf(chapter) + 1}
        </span>
        <strong>{title}</strong>
        <span class="path-teaches">{summary}</span>
        <span class="unseen">{label}</span>
      </a>
      <div class="path-tasks">
        {requirementsOf(chapter).map((requirement) => (
          <Task key={requirement.kind + requirement.id} requirement={requirement} />
        ))}
      </div>
      {practiceOf(id).length > 0 && (
        <button
          class="quiet path-practice"
          aria-haspopup="dialog"
          aria-label={`Practice: ${title}`}
          onClick={() => openPractice(chapter)}
        >
          Practice
        </button>
      )}
    </li>
  );
}

function textOf(requirement: Requirement): string {
  const { kind, id, done, total } = requirement;
  switch (kind) {
    case 'questions':
      return `${done} of ${plural(total, 'question')}`;
    case 'cases':
      return `Cases: ${done} of ${plural(total, 'idea')}`;
    case 'puzzle':
      return 'Puzzle';
    case 'level':
      return placeOf(requirement).title + (!isMet(requirement) && wasAssisted(id) ? ' · assisted' : '');
  }
}

function Task({ requirement }: { requirement: Requirement }) {
  const isDone = isMet(requirement);
  const look = { class: 'path-task', 'data-done': isDone };
  const content = (
    <>
      {isDone ? <Icon name="ok" size={12} /> : <i />}
      {textOf(requirement)}
      <span class="unseen">{isDone ? ' (done)' : ' (required)'}</span>
    </>
  );

  // The questions are spread over the chapter, whose link is just above.
  if (requirement.kind === 'questions') return <span {...look}>{content}</span>;
  return (
    <a {...look} href={placeOf(requirement).address}>
      {content}
    </a>
  );
}
