/** The matches that wait for the teacher, and the list in which she can change any other match. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { handMatches, type Choice } from '../../grading/class/hand-matches';
import type { Roster } from '../../grading/class/roster';
import { nameOfSubmitter, type Submitter } from '../../grading/class/submitters';
import { singleSuggestions, type MatchedWork } from '../../grading/class/suggestions';
import { labelOfRecipient, teamsOf, type Recipient } from '../../grading/class/teams';
import { count, plural } from '../../ui/format';
import { isComplete, matchedWork, roster } from '../submissions/sheet-state';
import { setMarks } from '../submissions/stored-marks';
import { PAGE_SIZE } from './table';

type Decide = (choices: readonly [Submitter, Choice][]) => void;

export function Matches() {
  const box = useRef<HTMLElement>(null);
  const showsOthers = useSignal(false);

  const all = matchedWork.value;
  const waiting = all.filter(({ waits }) => waits);
  const settled = all.filter(({ waits, isByHand }) => !waits && (roster.value !== null || isByHand));
  if (!isComplete.value || waiting.length + settled.length === 0) return null;

  const decide: Decide = (choices) => {
    // The pressed button leaves with its row.
    box.current!.focus({ preventScroll: true });
    setMarks(handMatches(choices, roster.value));
  };

  const singles = singleSuggestions(all);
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
          </div>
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
            <th scope="col">Row</th>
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

function MatchRow({ work, decide }: { work: MatchedWork; decide: Decide }) {
  const { submitter, waits, hasClassmateName } = work;
  const choose = (choice: Choice): void => decide([[submitter, choice]]);

  return (
    <tr>
      <th scope="row">
        {submitter.typed.join(', ') || '–'}
        {hasClassmateName ? <small class="matches-warning">another student’s name</small> : null}
      </th>
      <td>
        {submitter.uploader?.name}
        <small>{submitter.path}</small>
      </td>
      <td>
        {waits ? <Candidates work={work} choose={choose} /> : <Settled work={work} choose={choose} />}
        {roster.value ? <RowChoice work={work} of={roster.value} choose={choose} /> : null}
      </td>
    </tr>
  );
}

interface ChoiceProps {
  work: MatchedWork;
  choose(choice: Choice): void;
}

function Candidates({ work: { submitter, candidates }, choose }: ChoiceProps) {
  const options: [Choice, string][] = roster.value
    ? candidates.map((one) => [one, labelOfRecipient(one)])
    : [['uploader', nameOfSubmitter(submitter)]];

  return (
    <>
      {options.map(([choice, label]) => (
        <p key={label}>
          <button aria-label={`Confirm ${label}`} onClick={() => choose(choice)}>
            Confirm
          </button>
          <span>{label}</span>
        </p>
      ))}
    </>
  );
}

function Settled({ work: { submitter, recipient, isByHand }, choose }: ChoiceProps) {
  const withoutRow = roster.value ? NOBODY : nameOfSubmitter(submitter);
  return (
    <p>
      <span>{recipient ? labelOfRecipient(recipient) : withoutRow}</span>
      {isByHand ? (
        <button
          class="go"
          aria-label={`Undo your match of ${nameOfSubmitter(submitter)}`}
          onClick={() => choose(null)}
        >
          Undo
        </button>
      ) : null}
    </p>
  );
}

const NOBODY = 'Nobody on this list';

/** Lists the roster only on request: a list for every submission could be millions of options. */
function RowChoice({ work: { submitter, waits }, of, choose }: ChoiceProps & { of: Roster }) {
  const isOpen = useSignal(false);
  const chosen = useSignal('');
  const select = useRef<HTMLSelectElement>(null);
  useLayoutEffect(() => select.current?.focus(), [isOpen.value]);

  if (!isOpen.value) {
    return (
      <button class="go" onClick={() => (isOpen.value = true)}>
        {waits ? 'Choose the student…' : 'Change…'}
      </button>
    );
  }

  const recipients = [...of.entries.map((entry): Recipient => ({ entries: [entry] })), ...teamsOf(of)];
  const options = new Map<string, Choice>(recipients.map((one) => [labelOfRecipient(one), one]));
  options.set(NOBODY, 'nobody');

  const match = (): void => {
    isOpen.value = false;
    choose(options.get(chosen.value)!);
  };
  return (
    <p>
      <select
        ref={select}
        aria-label={`Who is ${nameOfSubmitter(submitter)}?`}
        value={chosen.value}
        onChange={(e) => (chosen.value = e.currentTarget.value)}
      >
        <option value="">Choose…</option>
        {Array.from(options.keys(), (label) => (
          <option key={label} value={label}>
            {label}
          </option>
        ))}
      </select>
      <button disabled={!options.has(chosen.value)} onClick={match}>
        Match
      </button>
    </p>
  );
}
