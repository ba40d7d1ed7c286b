/**
 * Each file of a submission has the random ID of its student's profile. That tells a second upload from a namesake's.
 * Anybody can copy or remove it, so it is evidence about a file, and nothing is stored under it.
 */
import { isRandomId } from './assignment-id';

export const isProfileId = (value: unknown): value is string =>
  typeof value === 'string' && isRandomId(value);

/** Undefined for a file of release 2.0 or earlier, or a damaged one. */
export function profileIdIn(submitted: string): string | undefined {
  if (!submitted.includes('"profile"')) return undefined;

  try {
    const { profile } = JSON.parse(submitted) as { profile?: unknown };
    return isProfileId(profile) ? profile : undefined;
  } catch {
    // The grader reports the damage.
    return undefined;
  }
}
