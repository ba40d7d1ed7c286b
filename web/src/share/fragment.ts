/** Reads a link's fragment: its kind, a format version and compressed JSON. */
import type { BadInput } from '../engine/protocol/protocol';
import { versionError } from './format';
import { unpacked } from './packing';

/** Far above the length that the page writes, so a longer link opens if it arrives intact. */
const MAX_FRAGMENT_LENGTH = 64_000;

const DAMAGED =
  'is damaged or truncated. Copy all of it, including any further lines, or ask the sender to share it again';

interface LinkFormat {
  /** Captures the version and the payload. */
  link: RegExp;
  version: number;
  /** What the link should hold and how it starts, for the error message. */
  holds: string;
  maxBytes: number;
}

export async function jsonIn(
  fragment: string,
  { link, version, holds, maxBytes }: LinkFormat,
): Promise<string | BadInput> {
  const refused = (message: string): BadInput => ({ place: 'link', message });
  if (fragment.length > MAX_FRAGMENT_LENGTH)
    return refused(`exceeds the limit of ${MAX_FRAGMENT_LENGTH} characters`);
  const [, found, letters] = link.exec(fragment) ?? [];
  if (found === undefined || letters === undefined)
    return refused(`is not a link to a ${holds}, a version and "."`);
  const why = versionError(found, version);
  if (why !== null) return refused(why);
  const json = await unpacked(letters, maxBytes);
  if (json === undefined) return refused(DAMAGED);
  return json ?? refused(`unpacks to more than the limit of ${maxBytes} bytes`);
}
