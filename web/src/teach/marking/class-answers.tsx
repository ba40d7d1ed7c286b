/** The class's answers to each choice and number, grouped and counted. The teacher can accept one from everybody. */
import { count, plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { EarlierVersion } from './earlier-version';
import { classQuestions, setAnswerAccepted, setKept, type AnswerGroup, type ClassQuestion } from './overrule';
import { QuestionHeading } from './question-heading';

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
  const { column, number, item, groups, waiting } = question;
  const students = groups.reduce((sum, { names }) => sum + names.length, 0);
  const version = item.earlier === undefined ? '' : `, earlier version ${item.earlier + 1}`;

  return (
    <section aria-label={`Question ${number} of ${column.title}${version}`}>
      <p class="quiet-text">
        {column.title} · {plural(item.points, 'point')}
      </p>
      <QuestionHeading number={number} says={item.says} />
      <EarlierVersion of={item} />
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
  const { item, names } = group;
  const isKey = item.automatic_share === 1;
  const icon = isKey || item.accepted ? 'ok' : 'fail';
  const answer = item.answer || 'No answer';

  const more = names.length > MAX_NAMED ? ` and ${count(names.length - MAX_NAMED)} more` : '';
  const label = item.accepted ? 'Undo' : 'Accept for everybody';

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
        {item.accepted ? <span class="your-decision">Accepted by you</span> : null}
        {isKey && !item.accepted ? (
          <span class="quiet-text">Your key</span>
        ) : (
          <button
            class="go"
            aria-label={`${label}: ${answer}`}
            onClick={() => setAnswerAccepted(group, !item.accepted)}
          >
            {label}
          </button>
        )}
      </span>
    </li>
  );
}

export function KeepAllButton({ question: { waiting, item } }: { question: ClassQuestion }) {
  return (
    <button class="go" onClick={() => setKept(waiting, item.id, true)}>
      {waiting.length === 1 ? 'Keep the answer' : `Keep all ${count(waiting.length)} answers`}
    </button>
  );
}
