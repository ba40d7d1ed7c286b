/** `grade --virtual`: runs a Python or JavaScript program in virtual time, with the same code as the page. */
import nodeModule from 'node:module';
import { fileURLToPath } from 'node:url';
import type * as Pyodide from 'pyodide';
import type { Refusable } from '../../../src/engine/jobs/core-calls';
import type { FindingReport, ProblemReport } from '../../core/pkg/raft_debugger.js';
import type { SourceLocation, PlaybackEvent } from '../../../src/engine/playback/events';
import { placeWithCallers } from '../../grading/report';
import { Python } from '../../runtimes/python/runtime';
import { PYTHON_FOLDER } from '../../../src/share/python-files';
import type { Service, Setup, Verdict } from '../../runtimes/service';
import type { Examined } from './programs';
import { plain } from '../../../cli/output';

export async function examineVirtually(
  service: Service,
  setup: Setup,
  records: boolean,
  reportProgress: () => void,
): Promise<Refusable<Examined>> {
  const { program, seed } = setup;
  const started = await service.start({ ...setup, explains: true }, records);
  if ('place' in started) return { refused: started };
  const parts: PlaybackEvent[][] = [];
  for (let over = false; !over;) {
    const progress = await service.run(Infinity, false);
    parts.push(progress.events);
    ({ over } = progress);
    reportProgress();
  }
  const verdict = await service.verdict();
  const { report, laterError, isTried, hasBrokenRule, remarks } = verdict;
  const problems = isTried ? await service.explain(setup) : [];
  const warnings = report.passed ? [] : await service.warnings(program);
  const { fault, droppedRequest } = records
    ? verdict
    : await withPlaces(service, setup, verdict, reportProgress);

  // The reason for the result comes first. The earliest finding may be about something else.
  const messages = problems.flatMap((problem) => linesOfProblem(problem, seed));
  for (const { at, text, place } of [fault ?? [], laterError ?? [], droppedRequest ?? []].flat()) {
    const line = (known = place): string =>
      `seed ${seed}, at ${(at / 1e6).toFixed(3)} s: ${withPlace(text, known)}`;
    if (text === problems[0]?.text) messages[0] = line(place ?? problems[0].excerpt?.place);
    else messages.push(line());
  }
  messages.push(...warnings.map(({ text, place }) => withPlace(text, place)));

  const header = { title: program.main, ...started, seed };
  const all = [...messages, ...(isTried ? remarks : [NOT_TRIED]).map((remark) => `seed ${seed}: ${remark}`)];
  const playback = { header, events: parts.flat() };
  return { answer: { report, isTried, hasBrokenRule, remarks: all.map(plain), playback } };
}

const withPlace = (text: string, place: SourceLocation | undefined): string =>
  place ? `${text} (${placeWithCallers(place)})` : text;

function linesOfProblem({ text, excerpt, details }: ProblemReport, seed: number): string[] {
  return [
    `seed ${seed}: ${withPlace(text, excerpt?.place)}`,
    ...details.map((detail) => `  ${withPlace(detail.text, detail.excerpt?.place)}`),
  ];
}

const NOT_TRIED =
  'Virtual time does not support something that the program needs, so this says nothing about its Raft. Without --virtual, grade runs any program that speaks the course’s protocol over UDP.';

/** Bugs that break no rule of the monitor, but show in one message. */
const OF_A_MESSAGE = ['Two leaders', 'Lost put', 'Wrong answer', 'Overlapping put'];

function lacksLine({ place, rule, name }: FindingReport): boolean {
  if (place) return false;
  return rule === undefined ? OF_A_MESSAGE.includes(name) : rule !== 'Progress';
}

/** Only a traced run knows the line of a finding. Tracing is slow, so the run is repeated with it only that far. */
async function withPlaces(
  service: Service,
  setup: Setup,
  { fault, droppedRequest }: Verdict,
  reportProgress: () => void,
): Promise<Pick<Verdict, 'fault' | 'droppedRequest'>> {
  const toTrace = fault && lacksLine(fault) ? fault : null;
  if (!toTrace && !droppedRequest) return { fault, droppedRequest };
  const until = Math.max(toTrace?.at ?? 0, droppedRequest?.at ?? 0);
  await service.start(setup, true);
  for (let isThere = false; !isThere;) {
    const { now, over } = await service.run(until + 1, false);
    isThere = over || now > until;
    reportProgress();
  }
  const traced = await service.verdict();
  return {
    fault: toTrace ? ifSame(traced.fault, toTrace) : fault,
    droppedRequest: droppedRequest && ifSame(traced.droppedRequest, droppedRequest),
  };
}

function ifSame(traced: FindingReport | null, untraced: FindingReport): FindingReport {
  const isSame =
    traced?.at === untraced.at && traced.name === untraced.name && traced.replica === untraced.replica;
  return isSame ? traced : untraced;
}

type Resolve = (name: string, context: unknown, next: (name: string) => unknown) => unknown;

export async function loadPython(): Promise<Python> {
  // Pyodide imports the package `ws` for real sockets, which programs never get.
  const resolve: Resolve = (name, _, next) => next(name === 'ws' ? 'data:text/javascript,' : name);
  (nodeModule as unknown as { registerHooks(hooks: { resolve: Resolve }): void }).registerHooks({ resolve });
  const folder = new URL(PYTHON_FOLDER, import.meta.url);
  const { loadPyodide } = (await import(/* @vite-ignore */ `${folder.href}pyodide.mjs`)) as typeof Pyodide;
  return Python.load(loadPyodide, { indexURL: fileURLToPath(folder) });
}
