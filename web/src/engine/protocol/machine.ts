/** What a Rust test has recorded of its own state machine. All texts come from the user's `Debug`. */

/** An executed command, with the first machine's answer and state. It has neither if `apply` has panicked. */
export interface MachineEntry {
  index: number;
  /** The call's place among all requests of the run. */
  request: number;
  command: string;
  answer: string | undefined;
  state: string | undefined;
}

/** What is wrong with the machine. Code in its sentence stands between backticks. */
export interface MachineFinding {
  title: string;
  detail: string;
  /** What the table calls the machine that has failed. */
  label: string;
  /** The entry that this machine had reached, or 0. */
  index: number;
  /** Undefined for a spare machine. */
  replica: string | undefined;
  /** Its answer or its state, whichever differs. A panic has neither. */
  answer: string | undefined;
  state: string | undefined;
}

/** A fault that the test needs in order to fail. */
export interface MachineFault {
  /** The entry of the call that it has hit, or else the last entry before that call. 0 if there is none. */
  index: number;
  /** Its code stands between backticks. */
  text: string;
}

export interface MachineRecord {
  entries: MachineEntry[];
  /** How many commands the link leaves out. */
  before: number;
  after: number;
  finding: MachineFinding | undefined;
  faults: MachineFault[];
}

/** Whether a machine has answered with the `Err` of a `Result`. */
export const isError = (answer: string | undefined): boolean => answer?.startsWith('Err(') === true;
