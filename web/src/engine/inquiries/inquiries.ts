import { ActionEffects } from './action-effects';
import type { BadInputTest, Instance } from '../core/core';
import type { Inquiry, InquiryAnswer, Valued } from '../protocol/find-protocol';
import { Search } from './finder';
import { Journal } from './journal';
import { SecondRun, type Subject } from './second-run';
import { Tour } from './tour';

/** Real time, in ms, that one answer may take. The page asks again for the rest, or stops by not asking. */
const TIME_SLICE = 8;

/** The second run for each kind of question, kept from one answer to the next. */
interface Runs {
  stretch?: SecondRun | undefined;
  journal?: Journal | undefined;
  tour?: Tour | undefined;
  find?: Search | undefined;
  replay?: SecondRun | undefined;
  effects?: ActionEffects | undefined;
}

/**
 * Answers rare questions about a run. The worker loads this part with the first of them. It gets what it needs as
 * arguments and must not import the worker's own script: see `web/build/config/worker-entries.ts`.
 */
export class Inquiries {
  readonly #clock: () => number;
  readonly #isBadInput: BadInputTest;
  readonly #runs: Runs = {};
  /** Numbers the journals and searches. */
  #started = 0;

  constructor(clock: () => number, isBadInput: BadInputTest) {
    this.#clock = clock;
    this.#isBadInput = isBadInput;
  }

  answer(instance: Instance, on: Subject, inquiry: Inquiry): InquiryAnswer {
    const runs = this.#runs;
    let deadline: number | undefined;
    const more = (): boolean => (deadline ??= this.#clock() + TIME_SLICE) > this.#clock();
    const end = (kind: keyof Runs): void => {
      runs[kind]?.end(instance);
      runs[kind] = undefined;
    };
    switch (inquiry.ask) {
      // The trace does not list every message, so the diagram needs a run that observes each event.
      case 'stretch': {
        if (!runs.stretch?.isOf(on)) {
          end('stretch');
          runs.stretch = new SecondRun(instance, on);
          runs.stretch.core.begin_diagram();
        }
        const [run, { from, to, maxArrows, parts }] = [runs.stretch, inquiry];
        run.follow();
        run.runUpTo(on.timeline.branch.end.processed, more);
        const upTo = run.isBehind ? run.queue.now : on.timeline.branch.end.now;
        return {
          ask: 'stretch',
          from,
          to,
          upTo,
          done: !run.isBehind,
          ...run.core.diagram(from, to, maxArrows, parts),
        };
      }
      case 'journal': {
        if (runs.journal?.number !== inquiry.journal) end('journal');
        const part = (runs.journal ??= new Journal(++this.#started, instance, on, inquiry.format)).answer(
          more,
        );
        if (part.done) end('journal');
        return part;
      }
      case 'tour':
        if (!runs.tour?.isOf(on)) end('tour');
        return (runs.tour ??= new Tour(instance, on)).answer(more);
      case 'find':
        if (runs.find?.predicate !== inquiry.predicate || !runs.find.isOf(on)) end('find');
        try {
          return (runs.find ??= new Search(++this.#started, instance, on, inquiry.predicate)).answer(
            inquiry,
            more,
          );
        } catch (thrown) {
          if (!this.#isBadInput(thrown)) throw thrown;
          return { ask: 'wrong', why: { place: thrown.place, message: thrown.message } };
        }
      case 'values':
        return { ask: 'values', values: inquiry.of.map((text) => this.#valueOf(on, text)) };
      case 'events':
        return { ask: 'events', events: on.core.events(inquiry.count, inquiry.before) };
      case 'answer':
        return { ask: 'answer', found: on.core.answer(inquiry.request) };
      case 'stores':
        return { ask: 'stores', ...on.core.stores(inquiry.replicas, inquiry.skipped, inquiry.count) };
      case 'replay': {
        if (!runs.replay?.isOf(on)) end('replay');
        const answer = this.#replay(instance, on, inquiry.text, more);
        if (answer.done) end('replay');
        return answer;
      }
      case 'effects': {
        if (runs.effects?.text !== inquiry.text || !runs.effects.isOf(on)) end('effects');
        runs.effects ??= new ActionEffects(instance, { ...on, text: inquiry.text });
        const answer = runs.effects.answer(more);
        if (answer.done) end('effects');
        return answer;
      }
      case 'complete':
        return { ask: 'complete', ...on.core.complete(inquiry.text) };
      case 'settings':
        return { ask: 'settings', settings: on.core.declared_settings() };
      case 'measurement':
        return {
          ask: 'measurement',
          measurement: readAt(on, () => on.core.measurement(on.queue.now), inquiry.to, inquiry.branch),
        };
      case 'chart':
        return readAt(on, () => ({
          ask: 'chart',
          measurement: on.core.measurement(on.queue.now),
          dots: on.core.request_dots(),
        }));
      case 'parts':
        return { ask: 'parts', found: readAt(on, () => on.core.request_parts(inquiry.request) ?? null) };
      case 'failed call':
        return {
          ask: 'failed call',
          story: on.core.failed_call(inquiry.call, inquiry.now, inquiry.isEarlier ?? false),
        };
      case 'timing':
        return { ask: 'timing', warnings: on.core.timing_warnings() };
      case 'raft':
        return { ask: 'raft', raft: on.core.modeled_raft() };
    }
  }

  #replay(instance: Instance, on: Subject, text: string, more: () => boolean) {
    try {
      const run = (this.#runs.replay ??= new SecondRun(instance, { ...on, text }));
      const before = run.queue.processed;
      run.follow();
      run.runUpTo(on.timeline.branch.end.processed, more);

      // A different run may have no more events, and then never catches up.
      const done = !run.isBehind || run.queue.processed === before;
      const isSame = done && historyOf(run) === readAt(on, () => historyOf(on));
      return { ask: 'replay', done, isSame } as const;
    } catch (thrown) {
      if (!this.#isBadInput(thrown)) throw thrown;
      return { ask: 'replay', done: true, isSame: false } as const;
    }
  }

  #valueOf({ core }: Subject, text: string): Valued {
    try {
      return { value: core.evaluate(text) };
    } catch (thrown) {
      if (this.#isBadInput(thrown)) return { wrong: `${thrown.place}: ${thrown.message}` };
      throw thrown;
    }
  }
}

const historyOf = ({ core }: Pick<Subject, 'core'>): string => JSON.stringify(core.history());

/** Reads the core at a moment without staying there. The default is the end of the current branch. */
function readAt<T>({ timeline }: Subject, read: () => T, to = Infinity, number = timeline.branch.number): T {
  const branch = timeline.branches.all.get(number) ?? timeline.branch;
  const isEnd = to >= branch.end.now;
  if (isEnd && branch === timeline.branch && !timeline.isPast) return read();

  return timeline.aside(() => {
    timeline.seek(isEnd ? branch.end : { now: to, processed: Infinity }, branch);
    return read();
  });
}
