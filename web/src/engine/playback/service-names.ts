/**
 * Every guess that the stage makes about a Go service from its author's names. These only choose a reply's sign and label.
 * A playback has no more than the reply's fields, and the page shows it without the core.
 *
 * `crate/programs/src/service/names.rs` has the guesses behind reports, and `web/debugger/runtimes/go/names/names.go` those
 * that choose what is recorded.
 */
import { fieldLike, type Fields } from './messages';

/** Each is undefined if the reply's fields do not show it. */
interface GuessedReply {
  /** Whether it serves the request. A numeric Err does not show that. */
  isServed: boolean | undefined;
  error: string | undefined;
  value: string | undefined;
  version: number | undefined;
}

function serves(fields: Fields): boolean | undefined {
  if (fieldLike(fields, /wrongleader|notleader/) === true) return false;

  const error = fieldLike(fields, /^(err|error|errmsg|status)$/);
  if (typeof error === 'string') return /^(ok|success|errnokey|)$/i.test(error);

  const flag = fieldLike(fields, /^(ok|success|isleader)$/);
  return typeof flag === 'boolean' ? flag : undefined;
}

export function guessReply(fields: Fields): GuessedReply {
  const error = fieldLike(fields, /^err(or)?$/);
  const value = fieldLike(fields, /^value$/);
  const version = fieldLike(fields, /^version$/);

  return {
    isServed: serves(fields),
    error: typeof error === 'string' && !/^(ok|)$/i.test(error) ? error : undefined,
    value: typeof value === 'string' ? value : undefined,
    version: typeof version === 'number' ? version : undefined,
  };
}
