/**
 * In seeded stories, bubbles and sentences agree with the run's history, and with the messages that were delivered.
 * The history's panel agrees with those messages too, and the timeline's bands agree with the trace.
 * `STORIES=100` runs a larger sample.
 */
import { expect, test, vi } from 'vitest';
import { isUp, leaderRow, replicaName, rowOf } from '../../../src/engine/protocol/packed';
import { KIND, type Action, type Frame, type HistoryOperation } from '../../../src/engine/protocol/protocol';
import type { EventView, Past, Stamped } from '../../../src/engine/protocol/protocol';
import { sharedBandsOf } from '../../../src/panels/history/bands';
import { sentence } from '../../../src/panels/history/describe';
import { drawnOf, marksIn } from '../../../src/panels/history/marks';
import { rowsOf } from '../../../src/panels/history/rows';
import { termBands } from '../../../src/panels/timeline/scale';
import type { Shape } from '../../../src/stage/draw/shapes';
import { messagesOf } from '../../../src/stage/steps/step';
import { newRun } from '../../../src/state/run/scenarios';
import { duration, ms } from '../../../src/ui/format';
import { guidedPage, sentencesOf, type GuidedPage, type Picture } from '../guided-page';
import { labelProblems, labelsOf } from '../labeled-stage';
import { randomBelow, sampleSize, seeds } from '../random';
import { realCore } from '../real-core';

// There is no document to style here.
vi.mock('../../../src/add-styles', () => ({ addStyles: vi.fn() }));

const STORIES = Number(process.env['STORIES'] ?? sampleSize(3, 1));
const CLIENTS = ['C1', 'C2'];

/** The stage in a window of 1366 × 768. */
const LAPTOP = { width: 1350, height: 540, hasToolbar: false };

const load = await realCore();

interface Delivery {
  from: string;
  to: string;
  sent: number;
  at: number;
  fields: Map<string, string>;
}

/** A core that notes each message that reaches a client, or that comes from one and finds its replica up. */
function loadNoting(deliveries: Delivery[]): ReturnType<typeof load> {
  const instance = load();
  const open: typeof instance.open = (text, seed) => {
    const core = instance.open(text, seed);
    const deliver = core.deliver.bind(core);
    core.deliver = (slot, at) => {
      const { from, to, sent, fields } = core.message(slot);
      const isReceived = CLIENTS.includes(to) || (CLIENTS.includes(from) && core.replica(to).up);
      if (isReceived) deliveries.push({ from, to, sent, at, fields: new Map(fields) });
      return deliver(slot, at);
    };
    return core;
  };
  return { ...instance, open };
}

function nextAction(frame: Frame, nth: number, below: (limit: number) => number): Action {
  const replica = replicaName(below(2) === 0 ? Math.max(0, leaderRow(frame)) : below(5));
  if (below(4) === 0) {
    if (!isUp(frame, rowOf(replica))) return { do: 'restart', replica };
    return below(5) === 0 ? { do: 'heal' } : { do: below(2) === 0 ? 'crash' : 'isolate', replica };
  }

  const to = below(3) === 0 ? replicaName(below(5)) : 'leader';
  const request = { do: 'request', client: CLIENTS[below(2)]!, to, key: ['x', 'lock'][below(2)]! } as const;
  const requests: Action[] = [
    { ...request, op: 'put', value: String(nth) },
    { ...request, op: 'get' },
    { ...request, op: 'get' },
    { ...request, op: 'delete' },
    { ...request, op: 'compare_and_set', expect: '', value: 'me' },
    { ...request, op: 'compare_and_set', expect: 'me', value: '' },
  ];
  return requests[below(requests.length)]!;
}

async function playStory(page: GuidedPage, seed: number): Promise<void> {
  const below = randomBelow(seed);
  await page.watch(20_000, ({ frame }) => leaderRow(frame) >= 0);
  for (let nth = 0; nth < 18; nth++) {
    await page.run.act(nextAction(page.look().frame, nth, below));
    await page.watch(below(2) === 0 ? 500 : below(9000));
  }

  await page.run.act({ do: 'heal' });
  for (let row = 0; row < 5; row++) {
    await page.watch(500);
    await page.run.act({ do: 'restart', replica: replicaName(row) });
  }
  await page.watch(10_000);
}

function wordsOf({ op, key, value, expected }: HistoryOperation): string {
  if (op === 'compare_and_set')
    return `${value ? `cas ${key}=${value}` : `delete ${key}`} if ${expected ? `it is ${expected}` : 'not set'}`;
  return op === 'put' ? `put ${key}=${value}` : `${op} ${key}`;
}

/** What really happened to a request. */
function truthOf(operation: HistoryOperation, to: string, deliveries: Delivery[]) {
  const { client, op, key, expected, invoked, returned, outcome } = operation;
  const request = { client, invoked, op: wordsOf(operation), prefix: to === 'leader' ? '' : `to ${to}: ` };

  // A history does not tell redirects. Only a request to a named replica ends with one.
  const id = deliveries
    .find((one) => one.from === client && one.to === to && one.sent === invoked)
    ?.fields.get('request');
  const reply = deliveries.find((one) => one.to === client && one.fields.get('request') === id);
  if (reply?.fields.get('answer') === 'redirect')
    return { ...request, ended: reply.at, result: `not the leader, ask ${reply.fields.get('leader')}` };

  let result = op === 'get' ? operation.result || 'not set' : 'ok';
  if (outcome === 'fail') result = `failed: ${key} was ${expected ? `not "${expected}"` : 'already set'}`;
  return { ...request, ended: returned ?? Infinity, result };
}

type Truth = ReturnType<typeof truthOf>;

const textsIn = (shapes: Shape[]): string[] =>
  shapes.flatMap((shape) => {
    if (shape.kind === 'group') return textsIn(shape.shapes);
    return shape.kind === 'text' ? [shape.text] : [];
  });

/** A client's requests up to a frame, with what it knew of them then. */
const knownTo = (client: string, { now, counters }: Frame, truths: Truth[]): Truth[] =>
  truths
    .slice(0, counters.requests)
    .filter((one) => one.client === client)
    .map((one) => (one.ended <= now ? one : { ...one, result: 'waiting' }));

/** A row may give up on a request only if the run never answers it. */
const trueResultsOf = ({ result, ended }: Truth): string[] =>
  result === 'waiting' && ended === Infinity ? [result, 'no answer coming'] : [result];

function expectTrueRows(frame: Frame, truths: Truth[]): void {
  const text = ({ op, result }: Pick<Truth, 'op' | 'result'>) => `${op}: ${result}`;
  const textsOf = (truth: Truth) => trueResultsOf(truth).map((result) => text({ ...truth, result }));

  for (const [nth, client] of CLIENTS.entries()) {
    const known = knownTo(client, frame, truths).map(textsOf);
    const { current, recent = [] } = frame.mechanisms!.clients!.find((one) => one.client === nth) ?? {};
    const lastThree = known.slice(-3).map((texts): unknown => expect.toBeOneOf(texts));
    expect(recent.map(text), `${client} at ${frame.now}`).toEqual(lastThree);
    if (current) expect(known.flat()).toContain(text(current));
  }
}

/** Whether the sentence puts a request at a replica that has not received it, and to which it is not on its way. */
function misplacesRequest({ text, frame }: Picture, truths: Truth[], deliveries: Delivery[]): boolean {
  const claim =
    /(?<replica>S\d) handles (?<client>C\d)’s (?<op>.*)\./.exec(text) ??
    /(?<client>C\d)['’]s (?<op>.*) waits at (?<replica>S\d)/.exec(text);
  if (!claim) return false;

  const { replica, client, op } = claim.groups!;
  const request = knownTo(client!, frame, truths).find((one) => one.op === op && one.result === 'waiting');
  if (!request) return true;

  const traced = op!.replace(/^(?:cas|delete) (\w+).* if .*/, 'compare-and-set $1');
  const hasArrived = deliveries
    .filter(
      ({ from, to, sent, at }) =>
        from === client && to === replica && sent >= request.invoked && at <= frame.now,
    )
    .some(({ fields }) => fields.get('operation')!.startsWith(traced));
  const isOnItsWay = messagesOf(frame).some(
    ({ kind, to }) => kind === KIND.CLIENT_REQUEST && to === rowOf(replica!),
  );
  return !hasArrived && !(text.includes('handles') && isOnItsWay);
}

/** Compares each bar and its sentence with the action that began it, and with the answer that ended it. */
function expectTrueHistory(past: Past, actions: readonly Stamped[], deliveries: Delivery[]): void {
  const { operations, report, at: end } = past;
  const requests = actions.flatMap(({ at, action }) => (action.do === 'request' ? [{ at, ...action }] : []));

  // At one pixel for each microsecond.
  const { bars } = marksIn(
    drawnOf(operations, rowsOf(operations, true), [], report),
    { from: 0, to: end },
    end,
  );
  expect(bars).toHaveLength(requests.length);

  for (const bar of bars) {
    const request = requests[bar.operation]!;
    const operation = operations[bar.operation]!;
    const said = sentence(operation, false);
    expect(bar.x).toBeCloseTo(request.at);

    const traced = `${request.op.replaceAll('_', '-')} ${request.key}`;
    const ids = deliveries
      .filter(({ sent, fields }) => sent >= request.at && fields.get('operation')?.startsWith(traced))
      .map(({ fields }) => fields.get('request'));

    // Answers to equal requests may arrive together.
    const ended = Math.round(bar.x + bar.width);
    const answers = deliveries.filter(
      ({ to, at, fields }) => to === request.client && at === ended && ids.includes(fields.get('request')),
    );
    if (answers.length === 0) {
      expect(bar).toMatchObject({ look: 'open', text: `${wordsOf(operation)} → no answer` });
      expect(said).toContain(`sent at ${ms(request.at)} ms, no answer`);
      continue;
    }

    const found = operation.expected ? `not "${operation.expected}"` : 'already set';
    const allowed = answers.map(({ fields }) => {
      const [outcome, reason] = {
        ok: ['ok', request.expect && !request.value ? `: ${request.key} is no longer set` : ''],
        fail: ['failed', `: ${request.key} was ${found}`],
        redirect: ['redirected', `: not the leader, ask ${fields.get('leader')}`],
      }[fields.get('answer')!]!;
      const result = request.op === 'get' && outcome === 'ok' ? fields.get('value') || 'not set' : outcome;
      return {
        label: `${wordsOf(operation)} → ${result}${reason}`,
        isCrossed: outcome !== 'ok',
        times: `${ms(request.at)} ms, ${outcome} after ${duration(ended - request.at)}${reason}.`,
      };
    });
    expect(allowed).toContainEqual({
      label: bar.text,
      isCrossed: bar.look === 'fail',
      times: said.split(', sent at ')[1],
    });
  }

  // No success is drawn as "no answer".
  const successes = deliveries.filter(({ fields }) => fields.get('answer') === 'ok');
  for (const { x } of bars.filter(({ look }) => look === 'open')) {
    const asked = deliveries.find(({ from, sent }) => CLIENTS.includes(from) && sent === Math.round(x));
    expect(successes.map(({ fields }) => fields.get('request'))).not.toContain(asked?.fields.get('request'));
  }
}

/** Reads from the trace's sentences who leads and who is down, and compares the bands after each event. */
function expectTrueBands(trace: EventView[], leaderships: Float64Array, { faults, at: end }: Past): void {
  const terms = termBands(leaderships, end, end);
  const crashes = sharedBandsOf(faults).filter(({ kind }) => kind === 'down');
  const down = new Set<string>();
  let newest = { name: '', term: 0, leads: false };

  for (const [nth, { at, text }] of trace.entries()) {
    const [, name = '', verb, term] = /^(S\d) (wins term (\d+)|crashes|restarts|steps down)/.exec(text) ?? [];
    if (Number(term) > newest.term) newest = { name, term: Number(term), leads: true };
    else if (name === newest.name) newest.leads = false;

    if (verb === 'crashes') down.add(name);
    if (verb === 'restarts') down.delete(name);

    const next = trace[nth + 1]?.at ?? end;
    for (const time of next > at ? [at, next - 1] : []) {
      const led = terms.filter(({ left, width }) => left <= time && time < left + width);
      expect(
        led.map((band) => band.term),
        `at ${time}`,
      ).toEqual(newest.leads ? [newest.term] : []);

      const labels = crashes.filter(({ from, to }) => from <= time && time < to).map((band) => band.text);
      expect(labels, `at ${time}`).toEqual(down.size > 0 ? [`${[...down].sort().join(', ')} down`] : []);
    }
  }
  expect(newest.term).toBeGreaterThan(0);
}

/** In these, an action once hid a failure's sentence, or a row was cut short. */
const ONCE_FAILED = [24757, 56433, 64352, 72271, 198975, 286084, 373193, 444464, 547411];

test.for([...new Set([...seeds(STORIES), ...ONCE_FAILED])])(
  'in the story with seed %i, every request shows its true outcome',
  async (seed) => {
    const deliveries: Delivery[] = [];
    const page = await guidedPage({ ...newRun('Play', [12, 22]), seed, clients: 2 }, false, () =>
      loadNoting(deliveries),
    );
    const { goTo } = await import('../../../src/state/run/moment');
    await playStory(page, seed);

    page.run.pause();
    const watchedUntil = page.pictures.at(-1)!.frame.now;
    await goTo(watchedUntil + 10_000_000);

    const reply = await page.run.ask({ type: 'past' });
    if (reply?.type !== 'past') throw new Error('the run has no history');
    const targets = page.run.actions.value.flatMap(({ action }) =>
      action.do === 'request' ? [action.to] : [],
    );
    const truths = reply.past.operations.map((one, nth) => truthOf(one, targets[nth]!, deliveries));
    expect(truths).toHaveLength(targets.length);

    expectTrueHistory(reply.past, page.run.actions.value, deliveries);

    const { inquire } = await import('../../../src/state/inquiries/inquire');
    const { events } = page.look().frame;
    const trace = await inquire({ ask: 'events', before: events, count: events });
    const line = await page.run.ask({ type: 'timeline' });
    if (trace?.ask !== 'events' || line?.type !== 'timeline') throw new Error('the run has no trace');
    expectTrueBands(trace.events, line.timeline.branches[0]!.leaderships!, reply.past);

    // The cluster is idle now.
    for (const view of ['ring', 'table'] as const) {
      const stage = labelsOf(page.look().frame, LAPTOP, { view });
      expect(labelProblems(stage)).toEqual([]);
      for (const [nth, client] of CLIENTS.entries()) {
        const drawn = textsIn(stage.cards.find(({ id }) => id === `client-${nth}`)?.shapes ?? []);
        const lastThree = knownTo(client, page.look().frame, truths).slice(-3);

        // A narrow bubble wraps its rows, and may leave out their prefixes.
        const rows = lastThree.map(
          (one) => `(?:${one.prefix})?${one.op} (?:${trueResultsOf(one).join('|')})`,
        );
        expect(drawn.join(' '), `${client} in the ${view}`).toMatch(new RegExp(`^${rows.join(' ')}$`));
      }
    }

    for (const frame of new Set(page.pictures.map((picture) => picture.frame))) {
      // A frame may lie between two answers that arrive at the same time.
      const arrivals = deliveries.filter(({ at }) => at === frame.now);
      if (arrivals.length < 2) expectTrueRows(frame, truths);
    }

    const misplaced = page.pictures.filter((picture) => misplacesRequest(picture, truths, deliveries));
    expect(sentencesOf(misplaced).map(({ text }) => text)).toEqual([]);

    const told = sentencesOf(page.pictures).map(({ text }) => text);
    for (const { client, op, result, ended } of truths) {
      if (result.startsWith('failed') && ended < watchedUntil)
        expect(told).toContain(`${client}’s ${op} has ${result}.`);
    }

    for (const share of [0.5, 0.25, 0.75]) {
      await goTo(Math.round(share * watchedUntil));
      expectTrueRows(page.look().frame, truths);
    }
  },
);
