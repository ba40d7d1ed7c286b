import { MEGABYTES, SLICE } from '../../src/engine/jobs/exploration';
import {
  explore_choices,
  Explorer,
  what_if_gallery,
  type Bounds,
  type ExploreReport,
} from '../../src/engine/pkg/raft_playground.js';
import { reading, whole } from '../arguments';
import { command } from '../command';
import { flag, grouped, list, output, value } from '../options';
import { loadCore } from '../core';
import { writeText } from '../files';
import { aboutInvariant } from '../invariants';
import { plain, print, Progress } from '../output';
import { echo, programCall } from '../shell';
import { Failure, FOUND, OK, WRONG } from '../status';

const NUMBERS = ['replicas', 'terms', 'puts', 'gets', 'crashes', 'removals'] as const;

const SWITCHES = [
  ['no-op', 'noOp'],
  ['stale-requests', 'staleRequests'],
  ['repeats', 'repeats'],
  ['harm-only', 'harmOnly'],
] as const;

export const explore = command({
  name: 'explore',
  summary: 'Try every schedule of a small cluster of the built-in Raft',
  usage: '[options]',
  description:
    'Tries every order of messages, timeouts, requests and crashes on a small cluster of the built-in Raft, and reports a shortest schedule that breaks an invariant. The default bounds are 3 replicas, 2 terms, 1 put and 1 crash. With --rule, they default to bounds where that rule matters.',
  options: {
    rule: list('NAME', 'turn off this Raft rule'),
    memory: value('MB', `memory limit (default: ${MEGABYTES})`),
    out: output('write the failing run as a scenario'),
    json: flag('print one JSON object'),
    ...grouped('Bounds', {
      replicas: value('N', 'cluster size'),
      terms: value('N', 'highest term'),
      puts: value('N', 'maximum puts'),
      gets: value('N', 'maximum gets'),
      crashes: value('N', 'maximum crashes'),
      removals: value('N', 'maximum member removals'),
      'no-op': value('yes|no', 'whether a new leader appends a no-op'),
      'stale-requests': value('yes|no', 'whether requests may arrive in a later term'),
      repeats: value('yes|no', 'whether a message may arrive any number of times'),
      'harm-only': value(
        'yes|no',
        "whether to report only stale reads and violations of the paper's Figure 3",
      ),
    }),
  },
  examples: [
    ['Check the default bounds', 'explore'],
    ['Save the shortest run that needs a rule', 'explore --rule CandidateLogUpToDate --out found.json'],
  ],
  exitStatus: '0 if nothing breaks within the bounds, 1 if something does, 2 if it cannot tell.',
  async run({ values, positionals }) {
    if (positionals.length > 0)
      throw new Failure('explore does not take a file: --rule and the bounds describe the cluster');
    await loadCore();
    const rulesOff = values.rule ?? [];
    const bounds = boundsOf(values, rulesOff);
    const megabytes = whole('memory', values.memory ?? `${MEGABYTES}`, 10, 3000);
    const report = exploreToTheEnd(reading('--rule', () => new Explorer(bounds, rulesOff, megabytes)));
    const { fault, ...rest } = report;
    const faultJson = fault && { ...fault, scenario: JSON.parse(fault.scenario) as unknown };
    await print(
      values.json
        ? `${JSON.stringify({ ...rest, rulesOff, bounds, fault: faultJson ?? null })}\n`
        : inWords(report, rulesOff),
    );
    if (fault && values.out !== undefined) await writeText(values.out, `${fault.scenario.trimEnd()}\n`);
    return fault ? FOUND : report.status === 'exhausted' ? OK : WRONG;
  },
});

type Given = Partial<Record<(typeof NUMBERS)[number] | (typeof SWITCHES)[number][0], string | undefined>>;

/** The preset of the first rule that is off, changed by the options. */
function boundsOf(given: Given, [first]: string[]): Bounds {
  const { usual, min, max, presets } = explore_choices();
  const bounds = { ...(presets.find(({ rule }) => rule === first)?.bounds ?? usual) };
  for (const name of NUMBERS)
    bounds[name] = whole(name, given[name] ?? `${bounds[name]}`, min[name], max[name]);
  for (const [option, name] of SWITCHES) {
    const text = given[option];
    if (text === 'yes' || text === 'no') bounds[name] = text === 'yes';
    else if (text !== undefined) throw new Failure(`--${option} is "${plain(text)}": expected yes or no`);
  }
  return bounds;
}

function exploreToTheEnd(explorer: Explorer): ExploreReport {
  const progress = new Progress();
  let report = explorer.advance(SLICE);
  for (; report.status === 'running'; report = explorer.advance(SLICE))
    progress.show(`${report.states.toLocaleString('en')} states, ${report.depth} steps deep`);
  progress.clear();
  explorer.free();
  return report;
}

function sameQuestionInWords(rulesOff: string[]): string[] {
  if (rulesOff.length !== 1) return [];

  const question = what_if_gallery().questions.find(({ rule }) => rule === rulesOff[0]);
  if (!question) return [];
  return [
    `"What if?" searches the same change, "${question.title}", for data loss and stalls:`,
    `  ${echo(question.change)} | ${programCall()} what-if -`,
  ];
}

function inWords({ verdict, caveats, fault }: ExploreReport, rulesOff: string[]): string {
  const steps = fault?.steps.map(({ text }, nth) => `${String(nth + 1).padStart(4)}  ${text}`) ?? [];
  const broken = fault ? [`      ${fault.name}: ${fault.text}.`, ...aboutInvariant(fault.name)] : [];
  return [
    verdict,
    ...steps,
    ...broken,
    ...caveats,
    ...sameQuestionInWords(rulesOff),
    'Explored the built-in Raft, not your code.',
  ]
    .map((line) => `${line}\n`)
    .join('');
}
