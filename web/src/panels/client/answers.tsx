/** Answers to clients, newest first. */
import { computed } from '@preact/signals';
import { isError } from '../../engine/protocol/machine';
import type { AnswerView, Frame } from '../../engine/protocol/protocol';
import { addStyles } from '../../add-styles';
import css from './answers.css?inline';
import { AskWhy } from '../why/ask-why';
import { duration } from '../../ui/format';
import { Icon, type IconName } from '../../ui/icons';
import { machineRecord } from '../../state/run/linked-run';
import { changedFrame } from '../../state/run/paced-frame';
import { hasOwnMachine, shownName } from '../../state/run/run';

addStyles(css);

const OUTCOMES: Record<AnswerView['outcome'], [look: string, IconName]> = {
  '': ['waiting', 'wait'],
  ok: ['ok', 'ok'],
  fail: ['fail', 'fail'],
  redirect: ['redirect', 'redirect'],
  'given up': ['redirect', 'warn'],
  expired: ['fail', 'fail'],
};

/** With more waiting requests than this, only the newest one gets a row. */
const MAX_WAITING = 4;

let before: AnswerView[] = [];

/** Every frame brings a new array. Render again only if its content differs. */
const latest = computed(() => {
  const now = changedFrame.value?.answers ?? [];
  if (JSON.stringify(now) !== JSON.stringify(before)) before = now;
  return before;
});

export function LatestAnswers() {
  return (
    <Answers
      of={latest.value}
      empty={`No requests yet.${hasOwnMachine.value ? '' : ' Put a key to begin.'}`}
    />
  );
}

export function Answers({ of, empty }: { of: AnswerView[]; empty: string }) {
  if (of.length === 0) return <p class="empty">{empty}</p>;

  // In a slow cluster under load, the newest requests are always waiting. They must not hide the answers.
  const waiting = of.filter(({ outcome }) => outcome === '');
  const hidden = waiting.length > MAX_WAITING ? waiting.slice(0, -1) : [];
  const shown = of.filter((answer) => !hidden.includes(answer));

  return (
    <ul class="answers" aria-label="Answers, newest first">
      {hidden.length > 0 && (
        <li class="quiet-text">
          At least {waiting.length} requests are waiting. Only the newest of them is listed.
        </li>
      )}
      {shown.toReversed().map((answer, i) => (
        // Only the position distinguishes two requests of one client at the same time.
        <Answer key={shown.length - i} answer={answer} />
      ))}
    </ul>
  );
}

function Answer({ answer }: { answer: Frame['answers'][number] }) {
  const { client, number, op, outcome, result, value, from, asked, answered } = answer;
  const ofMachine = outcome === 'ok' ? machineRecord.value?.answers.get(number) : undefined;
  const [look, icon] = OUTCOMES[isError(ofMachine) ? 'fail' : outcome];
  const waitingSign = outcome === '' ? '…' : '';
  return (
    <li class={`answer ${look}`}>
      <span class="sign">
        <Icon name={icon} size={14} />
      </span>
      <span class="op" translate={false}>
        {op}
      </span>
      <span class="took">{answered === null ? waitingSign : duration(answered - asked)}</span>
      <span class="said">
        <b>{value === null ? (ofMachine ?? result) : 'ok'}</b>
        <span class="value">{value === '' ? <i>not set</i> : <span translate={false}>{value}</span>}</span>
        <span class="who">
          {shownName(client)}
          {from ? ` ← ${shownName(from)}` : ''}
        </span>
        <AskWhy about={{ about: 'request', client, number }} />
      </span>
    </li>
  );
}
