/** What the page asks of the engine's worker, and what the worker replies. */
import type { Inquiry, InquiryAnswer } from './find-protocol';
import type {
  Action,
  BadInput,
  EntryView,
  Explanation,
  Frame,
  Glance,
  Hold,
  Landmark,
  Past,
  Question,
  Settings,
  Stamped,
  TimelineView,
  Watch,
} from './protocol';

/** A moment of a run: a time, and the number of events so far, since several may share a time. */
export interface RunMoment {
  now: number;
  processed: number;
}

/** One path that a run took. */
export interface Branch {
  number: number;
  /** The branch that it left, and where; null for the first branch. */
  parent: number | null;
  from: RunMoment;
  /** All actions from the start of the run, in order of time. */
  actions: Stamped[];
  name?: string;
  /** If undo or a restart made this branch: the branch that still has the actions. */
  undone?: number;
}

/** How far a branch has been run, and what happened on it. */
export interface Extent {
  end: RunMoment;
  /** Its notable events, and up to which moment they are known. */
  marks: { upTo: RunMoment; packed: Float64Array; leaderships: Float64Array } | null;
}

/** All branches of a run, as plain data. */
export interface SavedBranches {
  all: (Branch & Extent)[];
  current: number;
}

/** What a run is that Compare shows in the place of the reader's own. */
export type StandIn =
  /** Her run with another Raft or another value, which is compared from now on. */
  | { is: 'variant' }
  /** One of the runs that repeat the scenario `compared`. */
  | { is: 'repeat'; compared: string };

export type Request =
  /**
   * Scenario text (ours, or a CS 3700 test file). A seed replaces the file's. With `actions` and `to`, it restores
   * an earlier run. `keepsBranches` takes the actions from the open run instead, which must have the same past.
   */
  | {
      type: 'open';
      text: string;
      seed?: number;
      actions?: Stamped[];
      to?: number;
      from?: string;
      keepsBranches?: boolean;
      /** Replaces `actions`. The run then opens at its start. */
      branches?: SavedBranches;
      /** Whether the user has just given us this text, and no saved run depends on it. */
      isNew?: boolean;
      /** Whether this is the scenario on the stage, with a setting that the user has changed. */
      isAdjusted?: boolean;
      /** For the page: to the reader, this is the run on the stage, with one member more or less. */
      isSameRun?: true;
      /** For the page: the run's ID, if the tab's history has it already. */
      keptAs?: number;
      /** For the page: set if the run on the stage is only lent, and must be given back. */
      standIn?: StandIn;
    }
  /** Applies to every run that is opened until the next `hold`, or else to the open run alone. */
  | { type: 'hold'; hold: Hold | null; isForOpenRun?: true }
  /**
   * Runs to `to`, or less far if that takes too long in real time: check the frame's `now`. With `isSeeking`, the page
   * draws nothing on the way, so the reply may take longer. With `untilEvent`, it stops at the first moment that adds
   * to the trace.
   */
  | { type: 'advance'; to: number; isSeeking?: boolean; untilEvent?: boolean }
  | { type: 'step' }
  /**
   * Seeks on this or another branch: to a time, including all events at it, or to an event count. Beyond the
   * recording it may stop early, like `advance`, which can then continue.
   */
  | { type: 'go'; to?: number; processed?: number; branch?: number }
  /** Goes to just before the last event. */
  | { type: 'back' }
  /** Goes to the next or previous landmark; stays if there is none. */
  | { type: 'jump'; to: Landmark; back?: boolean }
  /** Undo goes to before the last action, on a branch without it. Redo returns to the branch and moment with it. */
  | { type: 'undo' | 'redo' }
  /** All branches of the run. */
  | { type: 'timeline' }
  /** What `open` needs to bring the run back as it is now. */
  | { type: 'save' }
  | { type: 'name'; branch: number; name: string }
  | { type: 'delete'; branch: number }
  /** Reads the state at another moment without moving there. */
  | { type: 'peek'; to: number; branch?: number }
  | { type: 'act'; action: Action; endsScript?: boolean }
  | { type: 'watch'; watch: Watch }
  | { type: 'entry'; replica: string; index: number }
  | { type: 'explain'; question: Question }
  /** Why the last change of members has failed, if the events from number `from` on tell. */
  | { type: 'change-failure'; from: number }
  /** The run as a scenario file with all its actions. */
  | { type: 'export' }
  /** The client history and the faults so far. */
  | { type: 'past' }
  /** A rare question, answered by code that loads on demand. */
  | { type: 'ask'; inquiry: Inquiry }
  /** Starts the same scenario again, with its own script only. Without a seed: the same seed. */
  | { type: 'restart'; seed?: number }
  /** Asks for a seed that nobody can guess. */
  | { type: 'seed' };

export type Reply =
  /**
   * Has `settings` if an action may have changed them, and after a seek the `actions` of the branch. `reached` says
   * whether a jump found a landmark, or an undo or redo found an action.
   */
  | { type: 'frame'; frame: Frame; settings?: Settings; actions?: Stamped[]; reached?: boolean }
  /** The action ran at time `at`, and is now the last on its branch. */
  | { type: 'acted'; at: number; settings: Settings; actions: Stamped[]; frame: Frame }
  | { type: 'opened'; settings: Settings; actions: Stamped[]; frame: Frame }
  | { type: 'refused'; why: BadInput }
  | { type: 'entry'; entry: EntryView | null }
  | { type: 'explained'; answer: Explanation }
  | { type: 'change-failure'; text: string | null }
  | { type: 'export'; text: string }
  | { type: 'past'; past: Past }
  | { type: 'timeline'; timeline: TimelineView }
  | { type: 'saved'; seed: number; moment: RunMoment; branches: SavedBranches }
  | { type: 'glance'; glance: Glance }
  | { type: 'ask'; answer: InquiryAnswer }
  | { type: 'seed'; seed: number }
  /** The core crashed; the run was restored to before the request that caused it. */
  | { type: 'restored'; text: string; settings: Settings; actions?: Stamped[]; frame: Frame };
