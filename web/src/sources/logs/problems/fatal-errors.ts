/** The errors of which processes died, known or not, each with the members that it hit. */
import { plural } from '../../../engine/words/grammar';
import { advice, type Advice, type ProblemCause } from '../advice/advice';
import type { Found } from './case';
import type { Scene } from './end';
import { dnsAdvice, fatalAdvice, tlsAdvice } from '../advice/error-advice';
import { errorIn, shapeOf } from '../facts/errors';
import { grouped, NEAR, type Fact, type Product, type Reason } from '../facts/facts';
import { agreeing, listed } from '../facts/words';

interface Known {
  cause: ProblemCause;
  /** What follows "m1 died". */
  how: string;
  help?: (line: Fact, product: Product) => Advice | undefined;
}

export const KNOWN: Partial<Record<Reason, Known>> = {
  'full-disk': { cause: 'full-disk', how: 'of a full disk' },
  'lost-data': { cause: 'lost-data', how: 'because it lacked data that the others expected it to have' },
  damaged: {
    cause: 'damaged',
    how: 'because its data directory was damaged, or not readable by this version',
  },
  'member-list': { cause: 'member-list', how: 'because its settings did not match the member list' },
  'cluster-id': { cause: 'cluster-id', how: 'of a cluster ID mismatch' },
  certificate: { cause: 'certificate', how: 'of a TLS error', help: tlsAdvice },
  unresolved: { cause: 'unresolved', how: 'because a name did not resolve', help: dnsAdvice },
  'node-id': { cause: 'node-id', how: 'because another server had its node ID' },
  quota: { cause: 'quota', how: 'because etcd’s database had reached its quota' },
  lease: { cause: 'lease', how: 'after losing a lease' },
};

const UNKNOWN: Known = { cause: 'fatal', how: 'of an error', help: fatalAdvice };

export const exitAdvice = ({ text }: Fact): Advice =>
  advice(
    text.includes('code=exited')
      ? 'The process exited on its own with an error status. Look for the reason in all its lines before the exit.'
      : 'Look for the reason in its lines before the exit, and in the machine’s journal: the OOM killer, a signal, a failed check.',
  );

const SILENT: Known = { cause: 'fatal', how: 'with no fatal line that we could find', help: exitAdvice };

export const ALWAYS_FATAL = new Set<ProblemCause>(['full-disk', 'lost-data', 'damaged', 'member-list']);
const AFTER_LAST_WORDS = advice(
  'If that line names an error, fix it and start the process again. If not, read the lines before it.',
);

const knownOf = ({ reason }: Fact) => reason && KNOWN[reason];

/** The newest of different errors that are reported. */
const MAX_ERRORS = 50;

/** systemd reports an exit once the process has printed its stack traces, which may take this many ms. */
export const LATE_EXIT = 15_000;

/** One death takes several lines, such as a fatal line and its panic. Returns the one that says most of each. */
export function deathsIn(lines: readonly Fact[]): Fact[] {
  const importance = (line: Fact) =>
    2 * Number(!!knownOf(line)) + Number(/"level": ?"(?:fatal|panic)"/.test(line.text));
  return [...grouped(lines, ({ kind, self }) => kind + self).values()].flatMap((own) => {
    const deaths: Fact[] = [];
    for (const [i, line] of own.entries()) {
      if (i === 0 || line.at - own[i - 1]!.at > NEAR) deaths.push(line);
      else if (importance(line) > importance(deaths.at(-1)!)) deaths[deaths.length - 1] = line;
    }
    return deaths;
  });
}

export function fatalErrors({ cluster, lines, members, last }: Scene): Found[] {
  const said = [...lines('dies'), ...lines('supervisor-dies')].filter(({ detail }) => detail === 'error');
  // A removed member exits by itself, and `removed` in member-problems.ts tells that.
  const isExplained = (exit: Fact) =>
    said.some(({ self, at }) => self === exit.self && Math.abs(exit.at - at) < LATE_EXIT) ||
    members.some(({ name, removed }) => name === exit.self && removed);
  // Where the process said nothing, systemd's line stands in.
  const silent = [
    ...members.flatMap(({ down }) => (down?.kind === 'dies' ? down : [])),
    ...lines('supervisor-dies').slice(-1),
  ].filter((exit) => exit.detail !== 'error' && !isExplained(exit));
  const groups = grouped(
    [...deathsIn(said), ...silent].sort((a, b) => b.at - a.at),
    (line) => `${line.kind} ${knownOf(line)?.cause ?? shapeOf(errorIn(line.text).replace('panic: ', ''))}`,
  );
  return [...groups.values()].slice(0, MAX_ERRORS).map((group): Found => {
    const byMember = [...grouped(group, ({ self }) => self)].sort(([a], [b]) => a.localeCompare(b));
    const who = byMember.map(([member]) => member);
    const evidence = byMember.map(([, own]) => own[0]!);
    const line = evidence[0]!;
    const { cause, how, help } = knownOf(line) ?? (line.detail === 'error' ? UNKNOWN : SILENT);
    const deaths = Math.max(...byMember.map(([, own]) => own.length));
    const back = who.filter((member) => !members.find(({ name }) => name === member)!.down);
    let after = back.length > 0 ? ` ${agreeing(back, 'has', 'have')} restarted since.` : '';
    if (line.kind !== 'dies') after = ' Its etcd runs in its own pod, and may still be up.';
    const words = line.detail === 'error' ? undefined : last('last-words', line.self, line.at + 1);
    if (words && line.at - words.at <= NEAR) {
      const known = knownOf(words) ?? UNKNOWN;
      return {
        // A warning may be the last line by chance, so only the errors that are always fatal name the cause.
        cause: ALWAYS_FATAL.has(known.cause) ? known.cause : 'fatal',
        members: who,
        why: `${listed(who)} exited with an error. Its last line before that says ${errorIn(words.text, true)}.${after}`,
        evidence: [words, ...evidence],
        help: ALWAYS_FATAL.has(known.cause) ? undefined : (fatalAdvice(words) ?? AFTER_LAST_WORDS),
      };
    }
    const what = line.kind === 'dies' ? listed(who) : `rke2 on ${listed(who)}`;
    return {
      cause,
      members: who,
      why: `${what} died ${deaths > 1 ? `${plural(deaths, 'time')} ` : ''}${how}: ${errorIn(line.text, true)}.${after}`,
      evidence,
      help: help?.(line, cluster.product),
    };
  });
}
