/** Exit statuses, as in `grep`: success, a finding, a usage or input error. */
export const OK = 0;
export const FOUND = 1;
export const WRONG = 2;
/** The same status as after SIGINT. */
export const INTERRUPTED = 130;
/** The reader closed the pipe; the same status as after SIGPIPE. */
export const CUT_SHORT = 141;

/** An error in the arguments or input files, with a message for the user. */
export class Failure extends Error {}

/** A program that does not compile. The message is what its compiler has printed. */
export class CompileError extends Failure {}

/** The machine has no compiler that fits. */
export class NoCompiler extends Failure {}
