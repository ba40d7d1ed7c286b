/** The matches that wait for the teacher, and the list in which she can change any other match. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import {
  asDifferentStudents,
  asOneStudent,
  handMatches,
  type Choice,
  type Chosen,
} from '../../grading/class/students/hand-matches';
import type { ClassList } from '../../grading/class/class-list/class-list';
import { areTwoAccounts, nameOfSubmitter, type Submitter } from '../../grading/class/students/submitters';
import {
  movedTo,
  namesakesIn,
  occupantOf,
  singleSuggestions,
  type MatchedWork,
} from '../../grading/class/class-table/suggestions';
import { labelOfRecipient, teamsOf, type Recipient } from '../../grading/class/students/teams';
import { count, plural } from '../../ui/format';
import { isComplete, matchedWork, classList } from '../submissions/class-table-state';
import { setMarks } from '../submissions/stored-marks';
import { PAGE_SIZE } from './table';

type Decide = (choices: readonly Chosen[]) => void;

export function Matches() {
  const box = useRef<HTMLElement>(null);
  const showsOthers = useSignal(false);

  const all = matchedWork.value;
  const waiting = all.filter(({ waits }) => waits);
  const settled = all.filter(({ waits }) => !waits);
  if (!isComplete.value || all.length === 0) return null;

  const decide: Decide = (choices) => {
    // The pressed button leaves with its row.
    box.current!.focus({ preventScroll: true });
    setMarks(handMatches(choices, classList.value));
  };

  const singles = singleSuggestions(all);
  const namesakes = namesakesIn(all);
  const byHand = settled.filter(({ isByHand }) => isByHand);
  return (
    <section
      class={waiting.length > 0 ? 'matches waiting' : 'matches'}
      aria-label="Matches"
      tabIndex={-1}
      ref={box}
    >
      {waiting.length > 0 ? (
        <>
          <div class="matches-head">
            <h3>Totals that wait for you ({count(waiting.length)})</h3>
            {singles.length > 0 ? (
              <button onClick={() => decide(singles)}>
                Confirm all with a single candidate ({count(singles.length)})
              </button>
            ) : null}
            {namesakes.length > 1 ? (
              <button onClick={() => decide(namesakes.flatMap(asOneStudent))}>
                Each name is one student ({count(namesakes.length)})
              </button>
            ) : null}
          </div>
          {namesakes.map((same) => (
            <SameName key={same[0]!.key} of={same} decide={decide} />
          ))}
          <MatchTable label="Suggested matches" of={waiting} decide={decide} />
        </>
      ) : null}
      {settled.length > 0 ? (
        <details onToggle={(e) => (showsOthers.value = e.currentTarget.open)}>
          <summary>
            Change a match ({plural(settled.length, 'submission')}
            {byHand.length > 0 ? `, ${count(byHand.length)} matched by you` : ''})
          </summary>
          {showsOthers.value ? (
            <MatchTable
              label="Matched submissions"
              of={[...new Set([...byHand, ...settled])]}
              decide={decide}
            />
          ) : null}
        </details>
      ) : null}
    </section>
  );
}

function SameName({ of, decide }: { of: readonly Submitter[]; decide: Decide }) {
  const name = nameOfSubmitter(of[0]!);
  return (
    <div class="matches-head" role="group" aria-label={`Uploads of ${name}`}>
      <span>
        Are the {count(of.length)} uploads of <b>{name}</b> from one student?
      </span>
      <button onClick={() => decide(asOneStudent(of))}>One student</button>
      <button onClick={() => decide(asDifferentStudents(of))}>{count(of.length)} students</button>
    </div>
  );
}

function MatchTable({ label, of, decide }: { label: string; of: readonly MatchedWork[]; decide: Decide }) {
  const limit = useSignal(PAGE_SIZE);
  const left = of.length - limit.value;

  return (
    <div class="matches-table">
      <table aria-label={label}>
        <thead>
          <tr>
            <th scope="col">The student typed</th>
            <th scope="col">Upload</th>
            <th scope="col">{classList.value ? 'Row' : 'Student'}</th>
          </tr>
        </thead>
        <tbody>
          {of.slice(0, limit.value).map((work) => (
            <MatchRow key={work.submitter.key} work={work} decide={decide} />
          ))}
        </tbody>
      </table>
      {left > 0 ? (
        <button class="quiet" onClick={() => (limit.value += PAGE_SIZE)}>
          Show {Math.min(left, PAGE_SIZE)} more of {left}
        </button>
      ) : null}
    </div>
  );
}

function ClassmateName({ work: { submitter, classmateName } }: { work: MatchedWork }) {
  if (classmateName === undefined) return null;

  const earlier = submitter.typed.includes(classmateName) ? '' : `Corrected from “${classmateName}”, `;
  return <small class="matches-warning">{earlier}another student’s name</small>;
}

function MatchRow({ work, decide }: ChoiceProps) {
  const { submitter, waits, caution } = work;
  const { uploads } = submitter;
  const separate = (): void => decide(asDifferentStudents(uploads.map((upload) => ({ uploads: [upload] }))));

  return (
    <tr>
      <th scope="row">
        {submitter.typed.join(', ') || '–'}
        <ClassmateName work={work} />
      </th>
      <td>
        {submitter.uploader?.name}
        {uploads.map(({ path }) => (
          <small key={path}>{path}</small>
        ))}
        {uploads.length > 1 ? (
          <button class="go" onClick={separate}>
            Separate these uploads
          </button>
        ) : null}
      </td>
      <td>
        {waits ? <Candidates work={work} decide={decide} /> : <Settled work={work} decide={decide} />}
        {caution ? <small class="matches-warning">{caution}</small> : null}
        <StudentChoice work={work} decide={decide} />
      </td>
    </tr>
  );
}

interface ChoiceProps {
  work: MatchedWork;
  decide: Decide;
}

/** One way to answer "Who is this?". */
interface Option {
  label: string;
  /** Set if another account has the row. */
  swapsWith?: MatchedWork | undefined;
  choices(): Chosen[];
}

const optionFor = ({ submitter }: MatchedWork, choice: Choice, label: string): Option => ({
  label,
  choices: () => [[submitter, choice]],
});

const rowOption = (work: MatchedWork, recipient: Recipient): Option => ({
  label: labelOfRecipient(recipient),
  swapsWith: occupantOf(recipient, work, matchedWork.value),
  choices: () => movedTo(recipient, work, matchedWork.value),
});

function Candidates({ work, decide }: ChoiceProps) {
  const options = work.candidates.map((one) => rowOption(work, one));
  if (!classList.value && work.classmateName !== undefined)
    options.push(optionFor(work, 'uploader', nameOfSubmitter(work.submitter)));

  return (
    <>
      {options.map(({ label, swapsWith, choices }) => (
        <p key={label}>
          <button aria-label={`${swapsWith ? 'Swap' : 'Confirm'} ${label}`} onClick={() => decide(choices())}>
            {swapsWith ? 'Swap' : 'Confirm'}
          </button>
          <span>{label}</span>
        </p>
      ))}
    </>
  );
}

function Settled({ work: { submitter, recipient, isByHand, label }, decide }: ChoiceProps) {
  const withoutRow = classList.value ? NOBODY : label;
  return (
    <p>
      <span>{recipient ? labelOfRecipient(recipient) : withoutRow}</span>
      {isByHand ? (
        <button
          class="go"
          aria-label={`Undo your match of ${nameOfSubmitter(submitter)}`}
          onClick={() => decide([[submitter, null]])}
        >
          Undo
        </button>
      ) : null}
    </p>
  );
}

const NOBODY = 'Nobody on this list';

function rowOptions(work: MatchedWork, of: ClassList): Option[] {
  const recipients = [...of.entries.map((entry): Recipient => ({ entries: [entry] })), ...teamsOf(of)];
  return [...recipients.map((one) => rowOption(work, one)), optionFor(work, 'nobody', NOBODY)];
}

/** Without a class list, the work can only join other work. */
function joinOptions({ submitter }: MatchedWork): Option[] {
  const others = matchedWork.value.filter(
    (other) => other.submitter !== submitter && !areTwoAccounts(submitter, other.submitter),
  );
  return others.map((other) => ({
    label: other.label,
    choices: () => asOneStudent([submitter, other.submitter]),
  }));
}

/** Lists the students only on request: a list for every submission could be millions of options. */
function StudentChoice({ work, decide }: ChoiceProps) {
  const isOpen = useSignal(false);
  const chosen = useSignal('');
  const select = useRef<HTMLSelectElement>(null);
  useLayoutEffect(() => select.current?.focus(), [isOpen.value]);

  if (!isOpen.value) {
    const withClassList = work.waits ? 'Choose the student…' : 'Change…';
    return (
      <button class="go" onClick={() => (isOpen.value = true)}>
        {classList.value ? withClassList : 'Same student as…'}
      </button>
    );
  }

  const options = classList.value ? rowOptions(work, classList.value) : joinOptions(work);
  const option = options.find(({ label }) => label === chosen.value);
  const match = (): void => {
    isOpen.value = false;
    decide(option!.choices());
  };

  const outcome = work.recipient ? `moves to ${labelOfRecipient(work.recipient)}` : 'then waits for a row';
  return (
    <>
      <p>
        <select
          ref={select}
          aria-label={`Who is ${nameOfSubmitter(work.submitter)}?`}
          value={chosen.value}
          onChange={(e) => (chosen.value = e.currentTarget.value)}
        >
          <option value="">Choose…</option>
          {options.map(({ label }) => (
            <option key={label} value={label}>
              {label}
            </option>
          ))}
        </select>
        <button disabled={!option} onClick={match}>
          {option?.swapsWith ? 'Swap' : 'Match'}
        </button>
      </p>
      {option?.swapsWith ? (
        <small class="matches-warning">
          Another account has this row. Its work, {option.swapsWith.submitter.path}, {outcome}.
        </small>
      ) : null}
    </>
  );
}
