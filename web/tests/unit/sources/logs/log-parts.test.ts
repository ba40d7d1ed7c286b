/**
 * People paste a part of their logs: a window, only the warnings, with masked addresses, or as a log collector prints
 * them. Every claim about such a part must be true of the complete sample.
 */
import { expect, test } from 'vitest';
import type { Quote } from '../../../../src/sources/logs/facts/line-index';
import type { Loss, Report } from '../../../../src/sources/logs/answer/why';
import { linesOfReport } from '../../../../src/sources/logs/answer/report-text';
import { readLogs } from '../../../../src/sources/sources';
import { inputOf, SAMPLES } from '../../log-samples';
import { Truth, type Line } from '../../log-truth';
import { randomBelow, seeds } from '../../random';

type Below = (limit: number) => number;
const pick = <T>(below: Below, items: readonly T[]): T => items[below(items.length)]!;

const ADDRESS = /127\.0\.0\.1:\d+/g;
const iso = ({ at }: Line) => new Date(at).toISOString();

const LEVELS: Record<string, RegExp> = {
  all: /^/,
  warn: /\[(?:WARN|ERROR)\]|"level":"(?:warn|error|fatal|panic)"| [WEC] \| |WARN: |^panic/,
  error: /\[ERROR\]|"level":"(?:error|fatal|panic)"| [EC] \| |^panic/,
};

const EDITS: Record<string, (text: string) => string> = {
  none: (text) => text,
  'x for digits': (text) => text.replace(ADDRESS, '10.x.x.x:8300'),
  redacted: (text) => text.replace(ADDRESS, '<redacted>'),
  stars: (text) => text.replace(ADDRESS, '***.***.***.***:2380').replace(/\b[0-9a-f]{16}\b/g, 'xxxxxxxx'),
  'cut by a terminal': (text) => text.slice(0, 180),
};

/** With a prefix, the lines of all members are in one file, in the order of time. */
const PREFIXES: Record<string, ((line: Line) => string) | undefined> = {
  none: undefined,
  collector: (line) => `${iso(line).replace('T', ' ').slice(0, -1)} host-${line.writer + 1} `,
  columns: (line) => `${iso(line)}\t[prod]\thost-${line.writer + 1}\tstderr\t`,
  compose: ({ writer }) => `host${writer + 1}  | `,
  'time only': (line) => `${iso(line)} `,
};

interface Part {
  description: string;
  /** The lines of several members are in one file, and nothing tells them apart. */
  isBlended: boolean;
  files: Map<string, { origins: Line[]; texts: string[] }>;
}

function partOf({ logs }: Truth, below: Below): Part {
  const often = <T>(table: Record<string, T>) => {
    const entries = Object.entries(table);
    return below(2) === 0 ? entries[0]! : pick(below, entries);
  };
  const [[level, filter], [edit, edited], [prefix, prefixOf]] = [
    often(LEVELS),
    often(EDITS),
    often(PREFIXES),
  ];
  const allButOne = logs.length > 1 ? logs.toSpliced(below(logs.length), 1) : logs;
  const chosen = pick(below, [logs, logs, [pick(below, logs)], allButOne]);
  const times = [pick(below, chosen.flat()).at, pick(below, chosen.flat()).at].sort((a, b) => a - b);
  const [from, to] = [below(2) === 0 ? 0 : times[0]!, below(4) === 0 ? Infinity : times[1]!];
  // One log may also be cut between two lines that have the same time.
  const start = below(chosen[0]!.length);
  const isByLine = chosen.length === 1 && below(2) === 0;
  const windows = isByLine
    ? [chosen[0]!.slice(start, start + 1 + below(40))]
    : chosen.map((log) => log.filter(({ at }) => at >= from && at <= to));
  // The logs of several members may have been fetched at different times.
  if (below(4) === 0) windows[0] = windows[0]!.slice(0, below(windows[0]!.length + 1));
  const selected = windows
    .map((log) => log.filter(({ text }) => filter.test(text)))
    .filter(({ length }) => length > 0);
  const groups = prefixOf ? [selected.flat().sort((a, b) => a.at - b.at)] : selected;
  const files: Part['files'] = new Map();
  for (const origins of groups) {
    const texts = origins.map((line) => (prefixOf?.(line) ?? '') + edited(line.text));
    files.set(prefixOf ? 'all.log' : `m${origins[0]!.writer + 1}.log`, { origins, texts });
  }
  const window = isByLine ? `from line ${start + 1}` : `from ${from} to ${to}`;
  return {
    description: `${window}, level ${level}, edit ${edit}, prefix ${prefix}`,
    isBlended: prefix === 'time only' && selected.length > 1,
    files,
  };
}

/** Times in whole seconds, and the lines of one event on two members, differ by up to this many ms. */
const SLACK = 1500;

/** A leader's requests go on failing for this many ms after it has stepped down. */
const LATE = 15_000;

interface Case {
  name: string;
  truth: Truth;
  /** The report on the complete logs. */
  whole: Report;
  part: Part;
  report: Report;
  notes: string[];
}

const originOf = ({ part }: Case, { file, line }: Quote) => part.files.get(file)!.origins[line - 1]!;

/** Each check yields the claims that are false. */
function* quotes(one: Case): Generator<string> {
  const { report, part, truth } = one;
  for (const { why, evidence } of [
    ...report.problems,
    ...report.losses,
    ...(report.excerpt?.annotations ?? []),
  ]) {
    if (evidence.length === 0) yield `no line for: ${why}`;
    for (const quote of evidence) {
      if (part.files.get(quote.file)!.texts[quote.line - 1]!.trim() !== quote.text) yield `misquoted: ${why}`;
      const { writer } = originOf(one, quote);
      // No reader could know better, so the answer must say what it has assumed.
      if (part.isBlended && one.notes.join().includes('assumed to come from')) continue;
      if ((truth.memberOf(quote.member) ?? writer) !== writer)
        yield `${quote.member} did not write: ${quote.text}`;
    }
  }
}

/** The causes that a line must name. The others only retell that a connection or an election failed. */
const NAMED =
  /^(?:full-disk|lost-data|damaged|removed|wrong-address|member-list|node-id|lease|fatal|not-established|cluster-id|certificate|unresolved|quota|clock-drift|storage-backend)$/;

function* causes({ name, report, whole }: Case): Generator<string> {
  const { losses, problems = [], down = '' } = SAMPLES[name]!;
  const real = [...losses, ...problems].join().replace('disk-error', 'full-disk');
  for (const { cause, lastResort } of report.problems) {
    // The line of a death may be cut before its error.
    if (NAMED.test(cause) && !real.includes(cause) && !(cause === 'fatal' && down !== ''))
      yield `cause ${cause}`;
    if (lastResort !== undefined && whole.end.state !== 'no-leader') yield 'a last resort';
  }
}

function* annotations(one: Case): Generator<string> {
  const { report, truth } = one;
  const { end, excerpt, losses } = report;
  if (!excerpt) return;
  if (end.state !== 'unknown' || end.down.length + end.seeking.length > 0) yield 'a verdict';
  if (report.problems.some(({ lastResort }) => lastResort !== undefined)) yield 'a last resort';
  for (const { why, evidence } of excerpt.annotations) {
    const { role, ledAt, at, writer } = originOf(one, evidence.at(-1)!);
    if (
      /\b(?:is|are|has|leads|cannot|does)\b/.test(
        why.replace(/“.*”|\. (?:A|Only|The caller|Slow|No line) .*/g, ''),
      )
    )
      yield `not in the past tense: ${why}`;
    if (/ led, |became the leader/.test(why) && at - ledAt > SLACK) yield why;
    if (
      /so it had been elected|stepped down|lost its leadership|being the leader/.test(why) &&
      at - ledAt > LATE
    )
      yield why;
    if (why.includes('had no leader then') && !role.endsWith('candidate')) yield why;
    if (why.includes(' died ') && truth.runsThrough(writer, at, at + SLACK)) yield why;
  }
  for (const { leader, leaderless, at, why } of losses) {
    const member = truth.memberOf(leader!);
    if (leaderless !== undefined) yield `an outage: ${why}`;
    if (member !== undefined && !truth.rolesOf(member, 0, at + SLACK).includes('leader')) yield why;
  }
  const day = new Date(end.at).toISOString().slice(0, 11);
  for (const sentence of [end.headline, ...end.details]) {
    const [, who = '', claim, leader, time] =
      /^(\S+) (was the leader|(?:had|found) no leader|considered (\S+) the leader) at ([\d:]{8})/.exec(
        sentence,
      ) ?? [];
    const [member, at] = [truth.memberOf(leader ?? who), Date.parse(`${day}${time ?? ''}Z`)];
    if (member === undefined) continue;
    const since = leader === undefined && !sentence.includes('shortly before') ? at - SLACK : at - LATE;
    const roles = truth.rolesOf(member, since, at + SLACK);
    if (claim!.endsWith('no leader') ? roles.every((role) => role === 'leader') : !roles.includes('leader'))
      yield sentence;
  }
}

/** What a leader or its followers see first. The complete logs may show what brought it about. */
const TRIGGERS = /^(?:unknown|gone|no-quorum|later-term|transfer)$/;

function* verdict({ report, truth, whole, name }: Case): Generator<string> {
  const { end, excerpt, losses } = report;
  if (excerpt) return;
  const members = [...truth.logs.keys()];
  const leads = (member: number) => truth.rolesOf(member, end.at - SLACK, end.at + SLACK);
  // A leader that stands still keeps its role, but leads nobody.
  const isFailing = (member: number) =>
    whole.losses.some(
      ({ leader, at, fault }) =>
        leader === `m${member + 1}` && Math.min(at, fault?.from ?? at) - SLACK < end.at,
    );
  if (end.leader !== undefined) {
    // Its followers notice a fault only after an election timeout.
    const leader = truth.memberOf(end.leader);
    const isReplaced = whole.losses.some(
      ({ leader: lost, elected = Infinity }) =>
        lost === end.leader && elected + SLACK < end.at && elected > (end.since ?? 0) + SLACK,
    );
    const since = end.at - (end.headline.includes('as far as') ? LATE : SLACK);
    if (
      leader !== undefined &&
      (!truth.rolesOf(leader, since, end.at + SLACK).includes('leader') || isReplaced)
    )
      yield end.headline;
  }
  if (end.state === 'no-leader' && !name.endsWith('bad-entry')) {
    const isSure = (member: number) =>
      leads(member).every((role) => role === 'leader') &&
      truth.runsThrough(member, end.at, end.at) &&
      !isFailing(member);
    if (members.some(isSure)) yield end.headline;
  }
  for (const { member, how } of end.down) {
    const down = truth.memberOf(member);
    if (how !== 'stopped' && down !== undefined && truth.runsThrough(down, end.at - SLACK, end.at + SLACK))
      yield `${member} is down`;
  }
  for (const { leader, at, cause, leaderless, why, outcome } of losses) {
    const member = leader === undefined ? undefined : truth.memberOf(leader);
    if (member === undefined) continue;
    const real = whole.losses.filter(
      (loss) => loss.leader === `m${member + 1}` && Math.abs(loss.at - at) < LATE,
    );
    // The line of a death may be cut before its error.
    const isCause = (loss: Loss) =>
      loss.cause === cause || (loss.cause === 'disk-error' && why.includes(' died'));
    if (!real.some((loss) => isCause(loss) || TRIGGERS.test(cause) || why.includes('probably'))) yield why;
    const isClose = ({ leaderless: ms = 0 }) => Math.abs(ms - leaderless!) < 2 * SLACK;
    if (
      outcome.includes('at least') &&
      !real.some(({ leaderless: ms = Infinity }) => ms > leaderless! - SLACK)
    )
      yield outcome;
    if (outcome.startsWith('There was no leader for about') && !real.some(isClose)) yield outcome;
  }
}

const read = (files: [name: string, text: string][]) =>
  readLogs(files.map(([name, text]) => inputOf(name, text)));

/** Of each sample. `PARTS=200` tries more. */
const PARTS = Number(process.env.PARTS ?? 14);

/** The truth is read from complete logs, which one sample does not have. */
const NAMES = Object.keys(SAMPLES).filter((name) => name !== 'capnslog-log-ends');
const counts = { verdicts: 0, excerpts: 0 };

test.each(seeds(NAMES.length).map((seed, i) => [NAMES[i]!, seed] as const))(
  'every claim about a part of %s is true of the whole, seed %d',
  async (name, seed) => {
    const truth = new Truth(name);
    const { report: whole } = await read(
      truth.logs.map((log, i) => [`m${i + 1}.log`, log.map(({ text }) => text).join('\n')]),
    );
    const below = randomBelow(seed);
    for (let i = 0; i < PARTS; i++) {
      const part = partOf(truth, below);
      const files = [...part.files].map(([file, { texts }]): [string, string] => [file, texts.join('\n')]);
      const answer = await read(files).catch((thrown: unknown) => {
        expect(String(thrown), part.description).toMatch(/found no line about Raft|there is no log/);
      });
      if (!answer) continue;
      const { report, notes } = answer;
      counts[report.excerpt ? 'excerpts' : 'verdicts']++;
      const one = { name, truth, whole, part, report, notes };
      const wrong = [quotes, causes, annotations, verdict].flatMap((check) => [...check(one)]);
      expect(wrong, `part ${i}: ${part.description}\n${linesOfReport(report).join('\n')}`).toEqual([]);
    }
  },
  60_000,
);

test('the parts have had verdicts as well as annotated lines', () => {
  expect(Math.min(counts.verdicts, counts.excerpts)).toBeGreaterThan(NAMES.length);
});
