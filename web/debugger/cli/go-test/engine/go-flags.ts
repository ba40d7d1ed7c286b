/** What the user's GOFLAGS mean for our build. No I/O. */
import type { BuildOptions } from './types';

/** These change which code is built. `-mod=mod` is left out, because it would edit the user's go.mod. */
const PASSED_ON = /^-(mod=(vendor|readonly)$|modfile=|ldflags=)/;
/** These can change the verdict of `go test`, so ignoring them would give a wrong one. */
const REFUSED = /^-(race|msan|asan|overlay|short|run|skip)(?!=false$)(=|$)/;

export interface GoFlags {
  tags: string[];
  others: string[];
}

export function readGoFlags(goFlags: string, options: BuildOptions): GoFlags | { refusal: string } {
  // Go only knows quotes around a whole flag.
  const words = goFlags.match(/"[^"]*"|'[^']*'|\S+/g) ?? [];
  const flags = words.map((word) => word.replace(/^(["'])(.*)\1$/, '$2').replace(/^--?(test\.)?/, '-'));
  for (const flag of flags) {
    const name = REFUSED.exec(flag)?.[1];
    if (name === undefined || (name === 'race' && options.race)) continue;
    const advice = name === 'race' ? 'Pass --race as well' : 'Remove it from GOFLAGS';
    return { refusal: `GOFLAGS has ${flag}, which test does not take from there. ${advice}` };
  }
  const tags = options.tags ?? flags.findLast((flag) => flag.startsWith('-tags='))?.slice('-tags='.length);
  return { tags: tags?.match(/[^\s,]+/g) ?? [], others: flags.filter((flag) => PASSED_ON.test(flag)) };
}

export function buildArguments({ tags, others }: GoFlags, race: boolean): string[] {
  // The race detector needs cgo, but the resolvers of net and os/user should still be those without it.
  const all = race ? [...tags, 'race', 'netgo', 'osusergo'] : tags;
  return [...others, `-tags=${all.join(',')}`];
}
