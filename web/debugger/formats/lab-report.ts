/** The report in a failure's file from the Rust lab. `crate/lab/src/playback.rs` writes it. */
import {
  listOf,
  mistakeInFields,
  objectOf,
  optional,
  TEXT,
  WHOLE,
  type Fields,
} from '../../src/engine/playback/rules';

/** All texts are the terminal's, and times are in µs. */
export interface LabReport {
  title: string;
  text: string;
  /** When the failure shows. That may be long after the call. */
  failsAt: number;
  /** The sentences before the call, such as one about a restart, and those after it. */
  before: string[];
  after: string[];
  call: LabCall;
}

export interface LabCall {
  at: number;
  /** The ID of the message that the replica got, unless it started or timed out. */
  message?: number;
  /** "At 0.443 s, 0000" */
  heading: string;
  had: string[];
  got: string;
  did: string[];
}

const LINES = listOf(TEXT);

const FIELDS: Fields = {
  title: TEXT,
  text: TEXT,
  failsAt: WHOLE,
  before: LINES,
  after: LINES,
  call: objectOf({ at: WHOLE, message: optional(WHOLE), heading: TEXT, had: LINES, got: TEXT, did: LINES }),
};

/** Returns what is wrong with the value, if it is no report. */
export function readLabReport(value: unknown): LabReport | string {
  return mistakeInFields(value, FIELDS) ?? (value as LabReport);
}
