/**
 * The class's answers to each question that asks for a choice or a number, with equal answers grouped and counted.
 *
 * The teacher can accept an answer, which gives full points to everybody who gave it. After editing a question, the
 * teacher can also keep the answers from before the edit, which lets them count as they are.
 */
import { count, plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { EarlierVersion } from './earlier-version';
import { classQuestions, setAnswerAccepted, setKept, type AnswerGroup, type ClassQuestion } from './overrule';
import { QuestionHeading } from './question-heading';

/** How many students a group lists by name. */
const MAX_NAMED = 3;

export const hasClassAnswers = (): boolean => classQuestions.value.some(({ groups }) => groups.length > 0);

export function ClassAnswers() {
  const questions = classQuestions.value.filter(({ groups }) => groups.length > 0);
  return (
    <div class="class-answers">
      {questions.map((question) => (
        <Question
          key={`${question.column.id} ${question.item.id} ${question.item.earlier}`}
          question={question}
        />
      ))}
    </div>
  );
}

function Question({ question }: { question: ClassQuestion }) {
  const { column: task, number, item: asked, groups, waiting } = question;
  const students = groups.reduce((sum, { names }) => sum + names.length, 0);
  const version = asked.earlier === undefined ? '' : `, earlier version ${asked.earlier + 1}`;

  return (
    <section aria-label={`Question ${number} of ${task.title}${version}`}>
      <p class="quiet-text">
        {task.title} · {plural(asked.points, 'point')}
      </p>
      <QuestionHeading number={number} says={asked.says} />
      <EarlierVersion of={asked} />
      {waiting.length > 0 ? (
        <p class="mark-changed">
          Answers from before your edit count once you keep them. <KeepAllButton question={question} />
        </p>
      ) : null}
      <ul>
        {groups.map((group) => (
          <Group key={group.item.answer_digest} group={group} students={students} />
        ))}
      </ul>
    </section>
  );
}

function Group({ group, students }: { group: AnswerGroup; students: number }) {
  const { item: given, names } = group;
  const matchesAnswerKey = given.automatic_share === 1;
  const icon = matchesAnswerKey || given.accepted ? 'ok' : 'fail';
  const answer = given.answer || 'No answer';

  const more = names.length > MAX_NAMED ? ` and ${count(names.length - MAX_NAMED)} more` : '';
  const label = given.accepted ? 'Undo' : 'Accept for everybody';

  return (
    <li class={`graded-item graded-item-${icon}`} style={{ '--share': names.length / students }}>
      <Icon name={icon} size={12} />
      <span>
        <b dir="auto">{answer}</b>
        <small>
          {names.slice(0, MAX_NAMED).join(', ')}
          {more}
          {group.isEarlier ? ' · before your edit' : ''}
        </small>
      </span>
      <span class="class-count">{plural(names.length, 'student')}</span>
      <span class="class-decision">
        {given.accepted ? <span class="your-decision">Accepted by you</span> : null}
        {matchesAnswerKey && !given.accepted ? (
          <span class="quiet-text">Your key</span>
        ) : (
          <button
            class="go"
            aria-label={`${label}: ${answer}`}
            onClick={() => setAnswerAccepted(group, !given.accepted)}
          >
            {label}
          </button>
        )}
      </span>
    </li>
  );
}

/** Keeps all answers that were given before the teacher edited the question. */
export function KeepAllButton({ question: { waiting, item: asked } }: { question: ClassQuestion }) {
  return (
    <button class="go" onClick={() => setKept(waiting, asked.id, true)}>
      {waiting.length === 1 ? 'Keep the answer' : `Keep all ${count(waiting.length)} answers`}
    </button>
  );
}
