/** The map of the chapters: what each teaches, what its mark requires, and where the reader is. */
import { addStyles } from '../../add-styles';
import type { Activity } from '../../site/activity';
import { CORE, findActivity, PARTS, practiceOf } from '../../site/catalog';
import { wasAssisted } from '../../site/position';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { anchorOf, requirementsOf, type Requirement } from './chapter-progress';
import css from './path-map.css?inline';
import { addressOfRequirement, progressOf } from './path-progress';

addStyles(css);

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
  const { isDone, label } = progressOf(chapter);
  const isNext = id === next?.id;

  // The questions share one link.
  const requirements = requirementsOf(chapter);
  const questions = requirements.filter(({ kind }) => kind === 'question');
  const unanswered = questions.filter(({ left }) => left > 0);
  const others = requirements.filter(({ kind }) => kind !== 'question');

  return (
    <li class="path-chapter" data-done={isDone} data-next={isNext}>
      <a class="path-read" href={address} aria-current={isNext ? 'step' : undefined}>
        <span class="path-number" title={label}>
          {isDone ? <Icon name="ok" size={14} /> : CORE.indexOf(chapter) + 1}
        </span>
        <strong>{title}</strong>
        <span class="path-teaches">{summary}</span>
        <span class="unseen">{label}</span>
      </a>
      <div class="path-tasks">
        {questions.length > 0 && (
          <Task
            requirement={unanswered[0] ?? questions[0]!}
            text={`${questions.length - unanswered.length} of ${plural(questions.length, 'question')}`}
          />
        )}
        {others.map((requirement) => (
          <Task key={anchorOf(requirement)} requirement={requirement} text={textOf(requirement)} />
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

function textOf({ kind, id, left }: Requirement): string {
  if (kind === 'level') {
    const { title } = findActivity(`what-if ${id}`)!;
    return left > 0 && wasAssisted(id) ? `${title} · assisted` : title;
  }

  const name = kind === 'cases' ? 'Cases' : 'Puzzles';
  return left > 0 ? `${name}: ${left} to go` : name;
}

function Task({ requirement, text }: { requirement: Requirement; text: string }) {
  const isDone = requirement.left === 0;

  return (
    <a class="path-task" data-done={isDone} href={addressOfRequirement(requirement)}>
      {isDone ? <Icon name="ok" size={12} /> : <i />}
      {text}
      <span class="unseen">{isDone ? ' (done)' : ' (required)'}</span>
    </a>
  );
}
