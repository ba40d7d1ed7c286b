import type { Stretch, StretchInquiry } from './diagram-protocol';
import type {
  FailedCallInput,
  FailedCallView,
  Measurement,
  ModeledRaft,
  RequestDot,
  RequestParts,
  SettingView,
  StoresView,
  SuggestionsView,
} from '../pkg/raft_playground';
import type { AnswerView, BadInput, EventView } from './protocol';

/** Rare questions about a run. The worker loads the code for them on first use. */
export type Inquiry =
  | Finding
  | StretchInquiry
  | JournalInquiry
  | TourInquiry
  | SettingsInquiry
  | EventsInquiry
  | AnswerInquiry
  | StoresInquiry
  | ReplayInquiry
  | EffectsInquiry
  | FailedCallInquiry
  | MeasureInquiry;

export type MeasureInquiry =
  /** The measurement of a branch up to a time, in µs. */
  | { ask: 'measurement'; branch: number; to: number }
  /** The measurement and the requests of the whole current branch. */
  | { ask: 'chart' }
  /** Where the time of one of those requests went. */
  | { ask: 'parts'; request: number }
  /** What is wrong with the timing of the current settings. */
  | { ask: 'timing' }
  /** Which Raft the current settings model. */
  | { ask: 'raft' };

/** The last `count` events with a number below `before`. */
export type EventsInquiry = { ask: 'events'; before: number; count: number };

/** A request that is too old to be among a frame's `answers`. */
export type AnswerInquiry = { ask: 'answer'; request: number };

/** Part of a table that compares the stores of some replicas, which are given as bits. */
export type StoresInquiry = { ask: 'stores'; replicas: number; skipped: number; count: number };

/**
 * Asks whether the clients' history on this branch stays the same with another scenario. The worker replays for a few
 * milliseconds per request: ask again until `done`.
 */
export type ReplayInquiry = { ask: 'replay'; text: string };

/** Asks what each action of this branch would do in a scenario. Ask again until `done`. */
export type EffectsInquiry = { ask: 'effects'; text: string };

/** Asks why a link's call failed, as seen at the time `now`. An earlier call gets no advice. */
export type FailedCallInquiry = {
  ask: 'failed call';
  call: FailedCallInput;
  now: number;
  isEarlier?: boolean;
};

/** Null if an action does nothing. Otherwise it describes the message that the action hits, or is empty. */
export type ActionEffect = string | null;

/** How the settings that can change during a run are shown. It is the same for every run. */
export type SettingsInquiry = { ask: 'settings' };

/**
 * Asks for the captions of the scenario, and when they come if the run follows its script. The worker searches for a
 * few milliseconds per request: ask again until `done`.
 */
export type TourInquiry = { ask: 'tour' };

/** One JSON object per line, or two lines per event for ShiViz; see `crate/sim/src/trace/journal.rs`. */
export type JournalFormat = 'ndjson' | 'shiviz';

/**
 * Asks for the journal of the run, from its start to the current moment. The worker writes it for a few
 * milliseconds per request: ask again with the number from the answer until `done`. The number 0 starts a new
 * journal and ends the last one.
 */
export type JournalInquiry = { ask: 'journal'; format: JournalFormat; journal: number };

/** Questions about expressions in the language of `crate/sim/src/predicate`. */
export type Finding =
  /**
   * When a predicate becomes true: along the branch as far as it was run, then on, up to the time `beyond` or the
   * next match. The worker searches for a few milliseconds per request: ask again until `done`, with the number of
   * the search and how many of its matches are known.
   */
  | { ask: 'find'; predicate: string; search: number; known: number; beyond?: number }
  /** The values of expressions at the moment on screen. */
  | { ask: 'values'; of: string[] }
  /** Completions for a text. */
  | { ask: 'complete'; text: string };

export type { CaptionView, Suggestion } from '../pkg/raft_playground';

/**
 * A caption and when it comes; null while that is unknown. If it comes with an event, `processed` is the number of
 * events by then, since several may share a time.
 */
export interface CaptionMoment {
  text: string;
  at: number | null;
  processed?: number;
}

/**
 * A match: when a predicate becomes true, the number of events by then, and a sentence about the
 * last of them, which may be empty.
 */
export interface Found {
  at: number;
  processed: number;
  description: string;
}

export type InquiryAnswer =
  /** The code for inquiries is still loading: ask again. */
  | { ask: 'loading' }
  | Stretch
  | {
      ask: 'find';
      /**
       * Another number means another search, because run, branch or predicate changed:
       * none of its matches are known yet.
       */
      search: number;
      /** The matches that were not known yet, in order. */
      found: Found[];
      /** How far the search has come, in µs. */
      upTo: number;
      /** The search is over. `full`: because there are too many matches to be useful. */
      done: boolean;
      full: boolean;
    }
  | { ask: 'measurement'; measurement: Measurement }
  | { ask: 'chart'; measurement: Measurement; dots: RequestDot[] }
  | { ask: 'parts'; found: RequestParts | null }
  | { ask: 'failed call'; story: FailedCallView | undefined }
  | { ask: 'timing'; warnings: string[] }
  | { ask: 'raft'; raft: ModeledRaft }
  | { ask: 'values'; values: Valued[] }
  | { ask: 'answer'; found: AnswerView | undefined }
  | { ask: 'events'; events: EventView[] }
  | ({ ask: 'stores' } & StoresView)
  | { ask: 'replay'; done: boolean; isSame: boolean }
  | { ask: 'effects'; done: boolean; effects: ActionEffect[] }
  /** The next part of the journal, and the share of it that is written, from 0 to 1. */
  | { ask: 'journal'; journal: number; text: string; share: number; done: boolean }
  /** In the order of the page. */
  | { ask: 'settings'; settings: SettingView[] }
  /** `actions`: when the scenario's actions run. */
  | { ask: 'tour'; captions: CaptionMoment[]; actions: number[]; done: boolean }
  /** What is wrong with the predicate, and at which column. */
  | { ask: 'wrong'; why: BadInput }
  | ({ ask: 'complete' } & SuggestionsView);

/** A value as one would type it, or what is wrong with the expression. */
export type Valued = { value: string } | { wrong: string };
