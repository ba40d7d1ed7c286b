/** Reads an assignment's salt, the secret that hides its answers, from `--salt` or `--salt-file`. */
import { input, value } from '../options';
import { readText } from '../files';
import { Failure } from '../status';

/** On a shared machine, `--salt-file` keeps the salt out of the process list. */
export const saltOptions = {
  salt: value('SALT', "the assignment's salt, if it has one"),
  'salt-file': input('read the salt from this file'),
};

/** A larger file cannot be a salt. */
const MAX_BYTES = 10_000;

/** The assignment's salt; "" if none is given. */
export async function saltOf(values: {
  salt?: string | undefined;
  'salt-file'?: string | undefined;
}): Promise<string> {
  const { salt, 'salt-file': file } = values;
  if (salt !== undefined && file !== undefined) {
    throw new Failure('--salt and --salt-file cannot be used together');
  }
  if (file !== undefined) return checked(await readText(file, MAX_BYTES), `the salt in ${file}`);
  return salt === undefined ? '' : checked(salt, '--salt');
}

/** An empty salt is probably a mistake: anyone with the page could then work out the hidden answers. */
function checked(text: string, name: string): string {
  const salt = text.trim();
  if (salt === '') throw new Failure(`${name} is empty: omit the option for an assignment without a salt`);
  if (/[\r\n]/.test(salt)) throw new Failure(`${name} has several lines: a salt must be a single line`);
  return salt;
}
