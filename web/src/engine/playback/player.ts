/**
 * The page's second engine: it answers the same requests as a `Simulator`, from a playback. Events of the same time
 * count as one moment.
 *
 * With a `Source`, the events come from programs that run only as far as the person has played, so an action reaches
 * them at once. Programs cannot be copied: acting in the past starts a branch and runs them again up to there.
 */
import { Branches, type Branch } from '../run/branches';
import type { Inquiry, InquiryAnswer } from '../protocol/find-protocol';
import { rowOf } from '../protocol/packed';
import type {
  Action,
  BadInput,
  Frame,
  HistoryOperation,
  Landmark,
  LinearizabilityReport,
  Settings,
  Stamped,
  Watch,
} from '../protocol/protocol';
import type { Reply, Request } from '../protocol/requests';
import { clientsOnStage, wallClock, type Header, type Playback, type PlaybackEvent } from './events';
import { findIn, valueAt } from './find';
import { countBy, lastBy, PlaybackIndex, type Message } from './playback-index';
import { MEANINGS, type Meanings } from './variables';
import {
  clerkOperationsOf,
  entryAt,
  frameAt,
  glanceAt,
  leadershipsOf,
  linesAt,
  marksOf,
  operationsOf,
  stretchOf,
} from './views';

/** How far a source has come, and what happened since it last said so. */
export interface Progress {
  now: number;
  /** Nothing happens before this time. */
  next: number;
  over: boolean;
  events: PlaybackEvent[];
}

export interface Source {
  /** The actions that it can do. */
  can: readonly (Action['do'] | 'call')[];
  /** Goes back to time 0. It is there at first. */
  rewind(): Promise<void>;
  /** Runs up to `to`, or to the next event. It may stop earlier, but always makes progress. */
  run(to: number, untilEvent: boolean): Promise<Progress>;
  act(action: Action): Promise<BadInput | null>;
  /** Hears which share of a replay is done, and null at its end. */
  replaying(share: number | null): void;
}

/** How the run of a program differs from one of our replicas. */
export interface Presentation {
  /** Whether clients only start commands, instead of putting and getting keys. */
  startsCommands?: boolean;
  /** For a key-value service whose own clerks are the clients. */
  service?: { hasVersions: boolean };
  /** Whether those commands are called proposals, and the leader takes transfers and changes of members. */
  takesOperatorRequests?: boolean;
  /** Whether a change adds or removes exactly one voter, and there are no learners. */
  changesOneVoter?: boolean;
  /** Whether a replica can be paused. */
  allowsPauses?: boolean;
  /** Whether events tell Raft's state, so that it is not guessed from variables. */
  reportsState?: boolean;
  /** The name of the nth replica, counted from 0, where its own is too long. */
  shortName?(nth: number): string;
}

export interface Options {
  /** Those of any run: panels expect them to be complete. */
  settings: Settings;
  check(operations: HistoryOperation[]): Promise<LinearizabilityReport>;
  source?: Source;
  actions?: Stamped[];
  meanings?: Meanings;
  /** The one replica, such as "S1", that runs the person's program among ours. */
  yours?: string;
  presentation?: Presentation;
  /** The ID of a message that is still drawn, and marked, at the moment of its arrival. */
  keptMessage?: number;
  /** Where to go when the page asks to advance from `now` to `to`, if not there. */
  pace?(player: Player, to: number): { to: number; untilEvent: boolean };
}

/** What a `Player` keeps of a branch. */
interface BranchPlayback {
  playbackIndex: PlaybackIndex;
  /** The playback index is complete up to `end`, and nothing happens from there until `next`. */
  end: number;
  next: number;
  over: boolean;
}

const MAX_FOUND = 1000;

export class Player {
  readonly header: Header;
  now = 0;
  readonly #options: Options;
  readonly #settings: Settings;
  #meanings: Meanings;
  readonly #branches: Branches<BranchPlayback>;
  /** The branch that the source is on, and how much of it has run. */
  #live: { branch: Branch & BranchPlayback; now: number; actions: number; events: number; over: boolean };
  #watch: Watch = {};
  #last: Frame | undefined;
  #searches = 0;
  #turn: Promise<unknown> = Promise.resolve();

  constructor({ header, events }: Playback, options: Options) {
    const { source, actions = [], meanings = {} } = options;
    const { title, about = '', members, seed = 0 } = header;
    const end = source ? header.end : Math.max(header.end ?? 0, events.at(-1)?.at ?? 0);
    this.header = header;
    this.#options = options;
    this.#meanings = this.presentation.reportsState
      ? Object.fromEntries(MEANINGS.map((one) => [one, '']))
      : meanings;
    this.#settings = {
      ...options.settings,
      ...{ title, about, seed, replicas: members.length, clients: clientsOnStage(header) },
      ...{ voters: null, rules: [], warnings: [], end_ms: end === undefined ? null : end / 1000 },
    };
    this.#branches = new Branches(actions, this.#branchPlayback(events));
    if (!source) Object.assign(this.#branch, { end, over: true });
    this.#live = { branch: this.#branch, now: -1, actions: 0, events: 0, over: false };
  }

  get #branch(): Branch & BranchPlayback {
    return this.#branches.current;
  }

  get playbackIndex(): PlaybackIndex {
    return this.#branch.playbackIndex;
  }

  /** Whether it offers an action, or with "act" any. It offers nothing else that needs our own replicas. */
  can(ability: string): boolean {
    const { source } = this.#options;
    return source !== undefined && (ability === 'act' || source.can.includes(ability as Action['do']));
  }

  /** The source's name for "S1" or "C1". A long one keeps the end at which the members' names differ. */
  nameOf(key: string, max: number): string | undefined {
    const nth = rowOf(key);
    const name = (key.startsWith('S') ? this.header.members : this.header.clients)?.[nth];
    if (name === undefined || name.length <= max) return name;
    if (this.presentation.shortName && key.startsWith('S')) return this.presentation.shortName(nth);
    const { members } = this.header;
    const cuts = [
      (one: string) => `${one.slice(0, max - 1)}…`,
      (one: string) => `…${one.replace(/\.[a-z].*|:\d+$/, '').slice(1 - max)}`,
      (one: string) => `…${one.slice(1 - max)}`,
    ];
    return (cuts.find((cut) => new Set(members.map(cut)).size === members.length) ?? cuts[2]!)(name);
  }

  get presentation(): Presentation {
    return this.#options.presentation ?? {};
  }

  /** Whether a replica, such as "S1", runs the person's code. */
  isYours(key: string): boolean {
    const { members, yours = [] } = this.header;
    return key === this.#options.yours || yours.includes(members[rowOf(key)]!);
  }

  /** The kept message, if it arrives at this moment. */
  keptAt(now: number): Message | undefined {
    const { keptMessage } = this.#options;
    if (keptMessage === undefined) return undefined;
    return this.playbackIndex
      .messagesIn(now - 1, now)
      .find(({ event, ends }) => event.id === keptMessage && ends === now);
  }

  /** Whether the stage hides a client. CS 3700 starts eight, and a short run of a program uses few of them. */
  isIdle(client: number, now: number): boolean {
    const first = this.playbackIndex.firstRequests.get(this.header.clients?.[client] ?? '') ?? Infinity;
    return this.can('act') && first > now;
  }

  wallClock(at: number): string | undefined {
    return wallClock(this.header, at);
  }

  /** Reads Raft's state off other variables. */
  interpret(meanings: Meanings): void {
    this.#meanings = meanings;
    for (const branch of this.#branches.all.values())
      branch.playbackIndex = new PlaybackIndex(this.header, branch.playbackIndex.events, meanings);
  }

  /** Replies come in the order of the requests. */
  request(body: Request): Promise<Reply> {
    const reply = this.#turn.then(() => this.#answer(body));
    this.#turn = reply.catch(() => undefined);
    return reply;
  }

  async #answer(request: Request): Promise<Reply> {
    const { playbackIndex, now } = this;
    switch (request.type) {
      case 'restart':
        this.now = 0;
        // The first one puts it on the stage, with the actions that it came with.
        if (this.#last !== undefined && this.#branch.actions.length > 0) {
          this.#branches.restart(this.#branchPlayback([]));
          await this.#catchUp();
        }
        return { ...this.#moved(), type: 'opened', settings: this.#settings };
      case 'watch':
        this.#watch = request.watch;
        return { type: 'frame', frame: this.#frame() };
      case 'advance':
        return { type: 'frame', frame: await this.#advance(Math.floor(request.to)) };
      case 'step':
        for (
          let before = -1;
          this.now > before && countBy(playbackIndex.events, this.now) === countBy(playbackIndex.events, now);
        ) {
          before = this.now;
          await this.#goTo(Infinity, true);
        }
        return { type: 'frame', frame: this.#frame(now) };
      case 'back':
        this.now = lastBy(playbackIndex.events, (lastBy(playbackIndex.events, now)?.at ?? 0) - 1)?.at ?? 0;
        return this.#moved();
      case 'go':
        this.#branches.current = this.#branches.all.get(request.branch ?? -1) ?? this.#branch;
        await this.#goTo(
          Math.floor(request.to ?? this.playbackIndex.events[(request.processed ?? 0) - 1]?.at ?? 0),
        );
        return this.#moved();
      case 'jump':
        return this.#moved(await this.#jump(request.to, request.back === true));
      case 'undo':
        return this.#moved(await this.#undo());
      case 'redo':
        return this.#moved(await this.#redo());
      case 'act':
        return this.#act(request.action);
      case 'name':
        this.#branches.rename(request.branch, request.name);
        return this.#timeline();
      case 'delete':
        this.#branches.delete(request.branch);
        return this.#timeline();
      case 'timeline':
        return this.#timeline();
      case 'peek': {
        const branch = this.#branches.all.get(request.branch ?? -1) ?? this.#branch;
        return {
          type: 'glance',
          glance: glanceAt(branch.playbackIndex, Math.max(0, Math.min(request.to, branch.end))),
        };
      }
      case 'entry':
        return { type: 'entry', entry: entryAt(playbackIndex, now, request.replica, request.index) };
      case 'past': {
        const operations = this.presentation.service
          ? clerkOperationsOf(playbackIndex)
          : operationsOf(playbackIndex);
        const [entries, report] = [
          new Float64Array(operations.length),
          await this.#options.check(operations),
        ];
        return {
          type: 'past',
          past: { at: this.#branch.end, operations, entries, faults: [...playbackIndex.faults], report },
        };
      }
      case 'ask':
        return this.#inquire(request.inquiry);
      case 'explain': {
        const verdict = '“Why?” only works for the built-in Raft. See Events for what happened here.';
        return { type: 'explained', answer: { verdict, reasons: [] } };
      }
      default:
        return ONLY_OURS;
    }
  }

  #frame(since = this.now): Frame {
    const { now } = this;
    const { playbackIndex, end, number, over } = this.#branch;
    const seen = frameAt(playbackIndex, now, since, this.#watch, this.keptAt(now));
    return (this.#last = { ...seen, end, branch: number, next: now, over: over && now >= end });
  }

  #moved(reached?: boolean): Reply & { type: 'frame'; actions: Stamped[] } {
    const { actions } = this.#branch;
    return { type: 'frame', frame: this.#frame(), actions, ...(reached !== undefined && { reached }) };
  }

  async #advance(wanted: number): Promise<Frame> {
    const [since, before] = [this.now, this.#last];
    const { to, untilEvent } = this.#options.pace?.(this, wanted) ?? { to: wanted, untilEvent: false };
    await this.#goTo(Math.max(to, since), untilEvent);
    const broken = this.playbackIndex.violations[0]?.at ?? -1;
    if (broken > since) this.now = Math.min(this.now, broken);
    const frame = this.#frame(since);
    // Panels skip frames that share their records.
    if (frame.counters.processed === before?.counters.processed) frame.replicas = before.replicas;
    return frame;
  }

  /** Beyond the end of the playback index it only goes as far as the source gets in one call. */
  async #goTo(wanted: number, untilEvent = false): Promise<void> {
    const branch = this.#branch;
    const { events } = branch.playbackIndex;
    const to = untilEvent ? Math.min(wanted, events[countBy(events, this.now)]?.at ?? Infinity) : wanted;
    await this.#extend(to, untilEvent);
    this.now = Math.max(0, Math.min(to, branch.end));
  }

  async #extend(to: number, untilEvent = false): Promise<void> {
    const branch = this.#branch;
    if (branch.over || to <= branch.end) return;
    if (to < branch.next) branch.end = to;
    else {
      if (this.#live.branch !== branch) await this.#catchUp();
      await this.#run(to, untilEvent);
    }
  }

  /** Brings the source to the end of this branch. */
  async #catchUp(): Promise<void> {
    const [branch, source] = [this.#branch, this.#options.source!];
    try {
      if (this.#live.branch !== branch) {
        source.replaying(0);
        await source.rewind();
        this.#live = { branch, now: -1, actions: 0, events: 0, over: false };
      }
      const live = this.#live;
      while (live.now < branch.end && !live.over) {
        await this.#run(branch.end);
        if (live.now < branch.end) source.replaying(live.now / branch.end);
      }
    } finally {
      source.replaying(null);
    }
  }

  async #run(to: number, untilEvent = false): Promise<void> {
    const [live, source] = [this.#live, this.#options.source!];
    const { branch } = live;
    const nextAction = (): number => branch.actions[live.actions]?.at ?? Infinity;
    const { now, next, over, events } = await source.run(Math.min(to, nextAction()), untilEvent);
    // A replay repeats the events that the playback index has.
    branch.playbackIndex.append(events.slice(Math.max(0, branch.playbackIndex.events.length - live.events)));
    live.events += events.length;
    Object.assign(live, { now, over });
    if (now >= branch.end || over)
      Object.assign(branch, { end: now, next: Math.min(next, nextAction()), over });
    if (nextAction() <= now) {
      // After an edit of the program an action may no longer apply. Then it does nothing.
      await source.act(branch.actions[live.actions++]!.action);
      await this.#run(now);
    }
  }

  /** The data of a branch that starts now. By default it shares all earlier events with this one. */
  #branchPlayback(
    events: readonly PlaybackEvent[] = this.playbackIndex.events.slice(
      0,
      countBy(this.playbackIndex.events, this.now - 1),
    ),
  ): BranchPlayback {
    return {
      playbackIndex: new PlaybackIndex(this.header, events, this.#meanings),
      end: this.now,
      next: this.now,
      over: false,
    };
  }

  async #act(action: Action): Promise<Reply> {
    if (!this.can(action.do)) return ONLY_OURS;
    const [before, at] = [this.#branch, this.now];
    const done = countBy(before.actions, at);
    if (at < before.end || done < before.actions.length)
      this.#branches.fork({ now: at, processed: 0 }, done, this.#branchPlayback());
    await this.#catchUp();
    const why = await this.#options.source!.act(action);
    if (why !== null) {
      const { number } = this.#branch;
      this.#branches.current = before;
      this.#branches.delete(number);
      return { type: 'refused', why };
    }
    this.#branches.record({ at, action });
    this.#live.actions += 1;
    await this.#run(at);
    const { actions } = this.#branch;
    return { type: 'acted', at, settings: this.#settings, actions, frame: this.#frame(at - 1) };
  }

  async #undo(): Promise<boolean> {
    const done = countBy(this.#branch.actions, this.now);
    if (done === 0) return false;
    this.now = this.#branch.actions[done - 1]!.at;
    this.#branches.undo({ now: this.now, processed: 0 }, done, this.#branchPlayback());
    await this.#catchUp();
    return true;
  }

  async #redo(): Promise<boolean> {
    const found = this.#branches.redo(countBy(this.#branch.actions, this.now), (at, branch) => {
      [this.now, this.#branches.current] = [at, branch];
    });
    await this.#goTo(this.now);
    return found;
  }

  async #jump(to: Landmark, back: boolean): Promise<boolean> {
    const { playbackIndex, actions } = this.#branch;
    const marks = {
      election: playbackIndex.elections,
      commit: playbackIndex.commits,
      violation: playbackIndex.violations,
      action: actions,
    }[to];
    const nth = back ? countBy(marks, this.now - 1) - 1 : countBy(marks, this.now);
    if (!back && to !== 'action' && nth === marks.length) await this.#goTo(Infinity);
    const at = marks[nth]?.at ?? -1;
    if (at >= 0) await this.#goTo(at);
    return at >= 0;
  }

  #timeline(): Reply {
    return this.#branches.reply(({ end, playbackIndex }) => ({
      end,
      marks: marksOf(playbackIndex),
      leaderships: leadershipsOf(playbackIndex),
    }));
  }

  async #inquire(inquiry: Inquiry): Promise<Reply> {
    const branch = this.#branch;
    const reply = (answer: InquiryAnswer): Reply => ({ type: 'ask', answer });
    switch (inquiry.ask) {
      case 'stretch':
        return reply(stretchOf(branch.playbackIndex, branch.end, inquiry));
      case 'find': {
        const { beyond = 0, predicate } = inquiry;
        await this.#extend(beyond);
        const all = findIn(branch.playbackIndex, predicate);
        if (!Array.isArray(all)) return reply({ ask: 'wrong', why: all });
        const done = branch.over || branch.end >= beyond || all.some(({ at }) => at > this.now);
        const [found, full] = [all.slice(0, MAX_FOUND), all.length > MAX_FOUND];
        return reply({ ask: 'find', search: --this.#searches, found, upTo: branch.end, done, full });
      }
      case 'values':
        return reply({
          ask: 'values',
          values: inquiry.of.map((one) => valueAt(branch.playbackIndex, this.now, one)),
        });
      case 'events':
        return reply({ ask: 'events', events: linesAt(branch.playbackIndex, this.now, inquiry) });
      case 'complete':
        return reply({ ask: 'complete', begun: 0, words: [] });
      case 'tour':
        return reply({ ask: 'tour', captions: [], actions: [], done: true });
      default:
        return ONLY_OURS;
    }
  }
}

const ONLY_OURS: Reply = {
  type: 'refused',
  why: { place: 'playback', message: 'this only works with the built-in Raft' },
};
