import { MessageContentReader } from './run/message-content';
import { mechanismsOf } from './run/counted-entry';
import { BEGINNING, Branches, type RunMoment } from './run/branches';
import { isBadInput, type Core, type Instance } from './core/core';
import type { InquiryAnswer } from './protocol/find-protocol';
import { highestOf, isMemberChange, membershipOf, rowsOf } from './protocol/packed';
import {
  FLIGHT,
  MAX_WHOLE,
  MEMBERSHIP,
  REPLICA,
  restoredText,
  type Frame,
  type Hold,
  type Landmark,
  type Past,
  type Settings,
  type Stamped,
  type Watch,
} from './protocol/protocol';
import type { Reply, Request, SavedBranches } from './protocol/requests';
import type { Inquiries } from './inquiries/inquiries';
import { firstInTrays } from './run/followed-index';
import { Queue } from './run/queue';
import { startingAt, Timeline, type Checkpoints } from './run/timeline';

/** Real time, in ms, after which an advance replies with what it has. It paces the page and never changes the run. */
const TIME_SLICE = 10;
/** The same on the way to a far moment, where a reply only moves the progress bar. */
const SEEKING_TIME_SLICE = 50;
/** The same for a replay that the user should not see, as when a client joins. */
const REOPENING_TIME_SLICE = 500;
/** Events between two clock checks: well under a millisecond of work. */
const BATCH = 512;

/** The most that a frame carries, whatever the page asks for. */
const MAX_PER_FRAME = { events: 500, entries: 4096, answers: 20 } as const;

/** An open scenario, and everything that was done to it since. */
interface Run {
  text: string;
  core: Core;
  queue: Queue;
  timeline: Timeline;
  settings: Settings;
}

/**
 * One run and the requests to it. This is all of the worker except the posting, so it runs in Node, too.
 *
 * If the core throws a `BadInput`, an input was wrong, and the reply says so. Anything else means that the core has
 * failed. Then its instance is thrown away, and a new one replays scenario, seed and actions, which determine the
 * whole run, to the moment before the request.
 */
export class Simulator {
  readonly #messageContents = new MessageContentReader();
  readonly #load: () => Instance;
  readonly #clock: () => number;
  #instance: Instance;
  #run: Run | null = null;
  #inquiries: Inquiries | undefined;
  #watch: Watch = {};
  #hold: Hold | null = null;
  /** What was watched when the last frame was made. */
  #seen: Watch = {};
  /** How many actions and steps of faults had run when settings were last sent. */
  #settled = 0;

  constructor(load: () => Instance, clock: () => number = () => performance.now()) {
    this.#load = load;
    this.#clock = clock;
    this.#instance = load();
  }

  /** `now`: how far the page has advanced the clock by itself since the last reply. */
  handle(request: Request, now?: number): Reply {
    // The page advances time by itself only while nothing happens, so there is nothing to report.
    if (now !== undefined && this.#run !== null) this.#advance(this.#run, now);
    return this.answer(request);
  }

  answer(request: Request): Reply {
    const { now, processed } = this.#run?.queue ?? BEGINNING;
    try {
      return this.#answer(request);
    } catch (thrown) {
      if (isBadInput(thrown))
        return { type: 'refused', why: { place: thrown.place, message: thrown.message } };
      return this.#recover({ now, processed }, thrown);
    }
  }

  #answer(request: Request): Reply {
    switch (request.type) {
      case 'open':
        if (request.isNew) this.#instance.checkNewValues(request.text, 'scenario');
        if (request.keepsBranches && this.#run) return this.#reopen(this.#run, request.text, request.to ?? 0);
        if (request.branches) return this.#openSaved(request.text, request.seed, request.branches);
        return this.#open(request.text, request.seed, request.actions ?? [], request.to ?? 0);
      case 'seed':
        return { type: 'seed', seed: this.#instance.freshSeed() };
      case 'watch':
        this.#watch = request.watch;
        break;
      case 'hold':
        if (!request.isForOpenRun) this.#hold = request.hold;
        else if (this.#run) this.#run.queue.last = request.hold?.last ?? Infinity;
        break;
      default:
    }
    const run = this.#run;
    if (run === null) return { type: 'refused', why: { place: 'scenario', message: 'none is open yet' } };
    switch (request.type) {
      case 'watch':
      case 'hold':
        return this.#frame(run);
      case 'advance': {
        const { violated } = run.queue;
        const to = request.untilEvent
          ? runToEvent(run.queue, Math.floor(request.to))
          : Math.floor(request.to);
        if (run.queue.violated === violated)
          this.#advance(run, to, request.isSeeking ? SEEKING_TIME_SLICE : TIME_SLICE);
        else run.timeline.follow();
        if (request.isSeeking) run.queue.takeDropped();
        return this.#frame(run);
      }
      case 'step':
        run.queue.step();
        run.timeline.follow();
        return this.#frame(run);
      case 'back':
        return this.#back(run);
      case 'go':
        return this.#go(run, request);
      case 'jump':
        return this.#jump(run, request);
      case 'undo':
      case 'redo': {
        const reached = run.timeline[request.type]();
        return { ...this.#moved(run), reached };
      }
      case 'name':
        run.timeline.branches.rename(request.branch, request.name);
        return timelineOf(run.timeline);
      case 'delete':
        run.timeline.branches.delete(request.branch);
        return timelineOf(run.timeline);
      case 'timeline':
        return timelineOf(run.timeline);
      case 'save':
        return savedOf(run);
      case 'peek':
        return glanceOf(run, Math.floor(request.to), request.branch);
      case 'act':
        return this.#act(run, request);
      case 'entry':
        return { type: 'entry', entry: run.core.entry(request.replica, request.index) ?? null };
      case 'explain':
        return { type: 'explained', answer: run.core.explain(request.question, run.queue.now) };
      case 'change-failure':
        return { type: 'change-failure', text: run.core.change_failure(request.from) ?? null };
      case 'export':
        return { type: 'export', text: run.core.export() };
      case 'past':
        return { type: 'past', past: pastOf(run) };
      case 'ask':
        return {
          type: 'ask',
          answer: this.#inquiries?.answer(this.#instance, run, request.inquiry) ?? this.#loadInquiries(),
        };
      case 'restart':
        return request.seed === undefined ? this.#restart(run) : this.#open(run.text, request.seed, [], 0);
    }
  }

  /** Replies are given in order, so this cannot wait until the part has loaded. */
  #loadInquiries(): InquiryAnswer {
    void import('./inquiries/inquiries').then(
      (part) => (this.#inquiries ??= new part.Inquiries(this.#clock, isBadInput)),
    );
    return { ask: 'loading' };
  }

  /** Opens a run. The one on screen stays until the new one is ready. */
  #open(text: string, seed: number | undefined, actions: readonly Stamped[], to: number): Reply {
    const branches = new Branches(actions, startingAt(BEGINNING));
    return this.#replaceWith(this.#start(text, seed, branches, { now: to, processed: Infinity }));
  }

  #openSaved(text: string, seed: number | undefined, { all, current }: SavedBranches): Reply {
    const branches = new Branches([], startingAt(BEGINNING));
    branches.restore(
      all.map((branch) => ({ ...startingAt(branch.end), ...branch })),
      current,
    );

    // A branch saves checkpoints only beyond its end.
    Object.assign(branches.current, startingAt(branches.current.from));
    return this.#replaceWith(this.#start(text, seed, branches, BEGINNING));
  }

  #replaceWith(run: Run): Reply {
    this.#run?.core.free();
    this.#run = run;
    return this.#opened(run);
  }

  /** Replaces a run's scenario, keeps its branches, and replays it toward `to`. A long replay stops early. */
  #reopen({ core, settings, timeline }: Run, text: string, to: number): Reply {
    this.#run = this.#start(text, settings.seed, timeline.branches, BEGINNING);
    core.free();

    // A branch saves checkpoints only beyond its end, and the old ones are gone.
    Object.assign(timeline.branch, startingAt(timeline.branch.from));

    this.#advance(this.#run, to, REOPENING_TIME_SLICE);
    this.#run.queue.takeDropped();
    this.#run.settings = this.#run.core.settings();
    return this.#opened(this.#run);
  }

  #opened(run: Run): Reply {
    const { settings, timeline } = run;
    return { type: 'opened', settings, actions: timeline.branch.actions, frame: this.#wholeFrame(run) };
  }

  /** Restarts the run. Its actions stay on the old branch. */
  #restart(run: Run): Reply {
    run.timeline.restart();
    run.queue.takeDropped();
    run.settings = run.core.settings();
    return this.#opened(run);
  }

  /** Starts a run at a moment of a branch, or where the run ends if that is earlier. */
  #start(text: string, seed: number | undefined, branches: Branches<Checkpoints>, moment: RunMoment): Run {
    const core = this.#instance.open(text, seed);
    try {
      const queue = new Queue(core, this.#instance.memory);
      if (core.settings().seed === this.#hold?.seed) queue.last = this.#hold.last;
      const timeline = new Timeline(core, queue, branches);
      timeline.seek(moment);
      return { text, core, queue, timeline, settings: core.settings() };
    } catch (thrown) {
      // The core refused one of the actions. If it failed instead, it is thrown away with its instance.
      if (isBadInput(thrown)) core.free();
      throw thrown;
    }
  }

  #advance({ queue, timeline }: Run, to: number, slice = TIME_SLICE): void {
    const violated = queue.violated;
    const deadline = this.#clock() + slice;
    while (!queue.runUntil(to, BATCH)) {
      if (queue.violated !== violated || this.#clock() >= deadline) break;
      timeline.follow();
    }
    timeline.follow();
  }

  /** Goes to a moment. Beyond the end of the branch, it runs towards it for as long as an advance may take. */
  #go(run: Run, { to = Infinity, processed = Infinity, branch }: Request & { type: 'go' }): Reply {
    const { timeline } = run;
    const aim = timeline.branches.all.get(branch ?? timeline.branch.number);
    if (aim === undefined) return noBranch(branch!);
    // If only a number of events is given, time stops at the last of them.
    const now = processed === Infinity ? Math.min(Math.floor(to), aim.end.now) : Infinity;
    timeline.seek({ now, processed: Math.max(processed, 0) }, aim);
    if (to < Infinity) this.#advance(run, Math.floor(to));
    return this.#moved(run);
  }

  #back(run: Run): Reply {
    const { queue, timeline } = run;
    if (queue.processed > 0) {
      timeline.seek({ now: Infinity, processed: queue.processed - 1 });
      // Stop just before the undone event: the one before it may be long ago.
      queue.runUntil(queue.quietUntil - 1);
    }
    return this.#moved(run);
  }

  /** Goes to a landmark. Beyond the end of the branch, it runs on for as long as an advance may take. */
  #jump(run: Run, { to, back }: Request & { type: 'jump' }): Reply {
    const found = back === true ? landmarkBefore(run, to) : this.#landmarkAfter(run, to);
    if (found !== undefined) run.timeline.seek({ now: found, processed: Infinity });
    return { ...this.#moved(run), reached: found !== undefined };
  }

  #landmarkAfter(run: Run, to: Landmark): number | undefined {
    const { core, queue, timeline } = run;
    if (to === 'action') return timeline.branch.actions.find(({ at }) => at > queue.now)?.at;
    const committed = highestOf({ replicas: core.replicas() }, REPLICA.COMMIT);
    const deadline = this.#clock() + TIME_SLICE;
    do {
      const from = queue.events;
      queue.runUntil(Infinity, BATCH);
      timeline.follow();
      const found = core.first_landmark(to, from, committed);
      if (found !== undefined) return found;
    } while (queue.nextTime() < Infinity && this.#clock() < deadline);
    return undefined;
  }

  /** The reply after a seek. It omits messages dropped along the way, which would otherwise show as dropped now. */
  #moved(run: Run): Reply & { type: 'frame' } {
    run.queue.takeDropped();
    run.settings = run.core.settings();
    const { actions } = run.timeline.branch;
    return { type: 'frame', frame: this.#wholeFrame(run), settings: run.settings, actions };
  }

  /**
   * Runs a user's action, after everything that comes before it and with everything that is due at once because of
   * it. In the past, this starts a new branch.
   */
  #act(run: Run, { action, endsScript }: Request & { type: 'act' }): Reply {
    const { core, queue, timeline } = run;
    if (queue.over) {
      const message = 'it has ended: it reached the test file’s message limit (max_packets)';
      return { type: 'refused', why: { place: 'run', message } };
    }
    if ('message' in action && queue.slotOf(action.message) === -1) {
      return { type: 'refused', why: { place: 'message', message: 'it is no longer in flight' } };
    }
    if (action.do === 'tune') this.#instance.checkNewValues(action, 'action');

    const at = queue.stamp();
    const stamped: Stamped = endsScript ? { at, action, endsScript } : { at, action };
    timeline.act(stamped);
    const firstEvent = queue.events;
    this.#advance(run, at);
    timeline.branches.record(stamped);
    run.settings = core.settings();

    const frame = this.#wholeFrame(run);
    if (frame.memberGoal && isMemberChange(action))
      frame.memberGoal.refusal = core.change_failure(firstEvent);
    return { type: 'acted', at, settings: run.settings, actions: timeline.branch.actions, frame };
  }

  /** The next frame, with the settings if an action or a running fault may have changed them. */
  #frame(run: Run): Reply {
    const changes = run.queue.acted + run.core.injector_steps();
    if (changes === this.#settled) return { type: 'frame', frame: this.#wholeFrame(run) };
    run.settings = run.core.settings();
    return { type: 'frame', frame: this.#wholeFrame(run), settings: run.settings };
  }

  #wholeFrame({ core, queue, timeline, settings }: Run): Frame {
    const flights = queue.flights();
    const replicas = core.replicas();
    const watched = this.#watchedParts(core, queue, flights);
    this.#seen = this.#watch;
    this.#settled = queue.acted + core.injector_steps();
    return {
      now: queue.now,
      end: Math.max(timeline.branch.end.now, queue.now),
      branch: timeline.branch.number,
      hash: core.hash(),
      next: queue.quietUntil,
      replicas,
      clients: settings.clients,
      flights,
      names: namesOf(core, flights),
      mechanisms: mechanismsOf(core),
      situation: core.situation(),
      ...(mayChangeMembers(replicas, timeline) && { memberGoal: core.member_goal() }),
      dropped: queue.takeDropped(),
      cuts: core.cuts(),
      ...(settings.layout && { layout: settings.layout }),
      progress: core.progress(),
      events: queue.events,
      counters: core.counters(),
      violation: core.violation() ?? null,
      over: queue.over,
      answers: core.answers(MAX_PER_FRAME.answers),
      caption: core.caption() ?? null,
      ...watched,
    };
  }

  #watchedParts(core: Core, queue: Queue, flights: Float64Array): Partial<Frame> {
    const { replica, message, trays, events } = this.#watch;
    const parts: Partial<Frame> = {};
    if (replica !== undefined) {
      const seen = ifExists(() => core.replica(replica));
      if (seen !== undefined) parts.replica = seen;
    }
    if (message !== undefined) {
      const slot = queue.slotOf(message);
      parts.message = slot === -1 ? null : { ...core.message(slot), due: queue.dueOf(slot) };
    }
    if (trays !== undefined) {
      const count = Math.min(trays.count, MAX_PER_FRAME.entries);
      const first = trays.first ?? firstInTrays({ replicas: core.replicas() }, count);
      parts.trays = traysOf(core, first, count);
      Object.assign(parts, this.#messageContents.read(core, flights, parts.trays.logs.length, message));
    }
    if (events !== undefined) {
      const count = Math.min(events.count, MAX_PER_FRAME.events);
      parts.eventList = core.events(count, events.before, events.replica, events.kinds);
    }
    return parts;
  }

  /** Restores the run at a moment in a new instance. If that fails, too, restarts it from the beginning. */
  #recover(moment: RunMoment, failure: unknown): Reply {
    // Two simulators would take the module from each other forever. Each worker has only one.
    if (!this.#instance.isNewest()) {
      throw new Error('another Simulator has taken over the core: a module runs one Simulator at a time');
    }
    const reason = failure instanceof Error ? failure.message : String(failure);
    const lost = this.#run;
    this.#run = null;
    this.#instance = this.#load();
    if (lost === null) {
      const message = `the simulation failed to open it: ${reason}`;
      return { type: 'refused', why: { place: 'scenario', message } };
    }
    // Every frame includes what is watched, so that may be the cause. Go back to what was watched
    // in the last frame that worked.
    this.#watch = this.#seen;
    try {
      return this.#restore(lost, lost.timeline, moment, reason);
    } catch {
      this.#instance = this.#load();
      this.#watch = {};
      return this.#restore(lost, null, BEGINNING, reason);
    }
  }

  #restore({ text, settings }: Run, previous: Timeline | null, moment: RunMoment, reason: string): Reply {
    const branches = previous?.branches ?? new Branches([], startingAt(BEGINNING));
    const run = this.#start(text, settings.seed, branches, moment);
    const frame = this.#wholeFrame(run);
    this.#run = run;
    const { actions } = run.timeline.branch;
    const notice = restoredText(reason, run.queue.now);
    return { type: 'restored', text: notice, settings: run.settings, actions, frame };
  }
}

/** Runs up to the first event of the trace, or a batch of others. Returns the time that it has reached, or else `to`. */
function runToEvent(queue: Queue, to: number): number {
  const { events } = queue;
  for (let left = BATCH; left > 0 && queue.events === events; left--) {
    if (queue.nextTime() > to) return to;
    queue.step();
  }
  return queue.now;
}

/** Most runs never do, and so a first visit need not load the core's code for it. A script's new voter begins as a learner. */
function mayChangeMembers(replicas: Float64Array, { branch }: Timeline): boolean {
  const isLearner = (row: number): boolean => membershipOf({ replicas }, row) === MEMBERSHIP.LEARNER;
  return rowsOf({ replicas }).some(isLearner) || branch.actions.some(({ action }) => isMemberChange(action));
}

function traysOf(core: Core, first: number, count: number): NonNullable<Frame['trays']> {
  const logs = core.log_tiles(first, count).map((log, row) => {
    if (log.index === 0 || log.index >= first) return log;
    return { ...log, lastCommand: core.log_tiles(log.index, 1)[row]!.entries[0]?.[1] };
  });
  return { first, logs };
}

/** The content of requests and answers, in the order of `flights`. */
function namesOf(core: Core, flights: Float64Array): (string | undefined)[] {
  if (flights.length === 0 || flights.length > MAX_WHOLE * FLIGHT.STRIDE) return [];
  const labels = core.labels();
  const names = [];
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    names.push(labels.find(({ id }) => id === flights[at + FLIGHT.ID])?.text);
  }
  return names;
}

/** The time of the last landmark before now. */
function landmarkBefore({ core, queue, timeline }: Run, to: Landmark): number | undefined {
  if (to === 'action') return timeline.branch.actions.findLast(({ at }) => at < queue.now)?.at;
  return core.last_landmark(to, queue.now);
}

function timelineOf(timeline: Timeline): Reply {
  timeline.mark();
  return timeline.branches.reply(({ end, marks }) => ({
    end: end.now,
    marks: marks?.packed ?? new Float64Array(0),
    leaderships: marks?.leaderships,
  }));
}

function savedOf({ settings, queue, timeline }: Run): Reply {
  const all = Array.from(
    timeline.branches.all.values(),
    ({ checkpoints: _checkpoints, apart: _apart, ...branch }) => branch,
  );
  const moment = { now: queue.now, processed: queue.processed };
  return { type: 'saved', seed: settings.seed, moment, branches: { all, current: timeline.branch.number } };
}

/** The cluster at another moment, without going there. */
function glanceOf({ core, queue, timeline }: Run, to: number, branch = timeline.branch.number): Reply {
  const aim = timeline.branches.all.get(branch);
  if (aim === undefined) return noBranch(branch);
  return timeline.aside(() => {
    timeline.seek({ now: Math.min(to, aim.end.now), processed: Infinity }, aim);
    const glance = { now: queue.now, hash: core.hash(), replicas: core.replicas(), cuts: core.cuts() };
    return { type: 'glance', glance: { ...glance, trays: traysOf(core, 1, 0) } };
  });
}

function noBranch(number: number): Reply {
  return { type: 'refused', why: { place: 'branch', message: `${number} is not a branch of this run` } };
}

/** The client history and the faults so far. */
function pastOf({ core, queue }: Run): Past {
  const operations: Past['operations'] = core.history().operations;
  for (const rejection of core.history_rejections()) operations[rejection.number]!.rejection = rejection;
  for (const { operation, text, ended } of core.history_faults())
    operations[operation]!.fault = { text, ended: ended && Math.min(ended, queue.now) };

  return {
    at: queue.now,
    operations,
    faults: core.faults(),
    stalls: core.stalls(queue.now),
    notes: core.lasting_causes(),
    entries: core.history_entries(),
    report: core.linearizability(),
  };
}

/**
 * Looks up what the page watches. It may belong to an earlier run: then a BadInput means
 * that there is nothing to show.
 */
function ifExists<T>(look: () => T): T | undefined {
  try {
    return look();
  } catch (thrown) {
    if (isBadInput(thrown)) return undefined;
    throw thrown;
  }
}
