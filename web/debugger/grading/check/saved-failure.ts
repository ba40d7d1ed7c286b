/** A failing run's file also holds its trace for `show`, and its report for the page. */
import type { CheckStage } from '../../core/pkg/raft_debugger.js';
import {
  fitsRule,
  listOf,
  objectOf,
  oneOf,
  optional,
  TEXT,
  WHOLE,
  type Rule,
} from '../../../src/engine/playback/rules';
import { codeIn, fingerprintOf } from '../../../src/files/program';
import type { RecordedRun, ScriptedRun } from '../../runtimes/replay/replay';
import type { RunTrace } from '../../runtimes/replay/trace';
import { protocolOf } from '../../protocols/protocols';
import { EXCERPT, REPORT_FIELDS } from '../../formats/recorded-test';
import type { SharedProgram } from '../../../src/share/shared-program';
import type { CheckProblem } from './problem';

export interface SavedReport {
  stage: CheckStage;
  problem: CheckProblem;
}

const TRACE = objectOf({ end: WHOLE, steps: WHOLE, hashes: listOf(WHOLE) });

const DETAIL = { at: WHOLE, text: TEXT, excerpt: optional(EXCERPT) };

/** Only a recorded `go test` has a link, a story or a path. */
const ABSENT = optional(oneOf());

const BUG = objectOf({
  ...REPORT_FIELDS,
  cluster: TEXT,
  notes: listOf(TEXT),
  link: ABSENT,
  story: ABSENT,
  path: ABSENT,
});

const REPORT = objectOf({
  seed: WHOLE,
  stage: objectOf({ id: TEXT, title: TEXT, status: oneOf('failed'), note: optional(TEXT) }),
  problem: objectOf({
    ...DETAIL,
    more: optional(listOf(EXCERPT)),
    details: listOf(objectOf(DETAIL)),
    bug: optional(BUG),
  }),
});

/** Undefined if the text is missing or damaged. */
function read(json: string | undefined, rule: Rule): unknown {
  try {
    const value: unknown = JSON.parse(json ?? '');
    return fitsRule(value, rule) ? value : undefined;
  } catch {
    return undefined;
  }
}

export function withFailure(run: SharedProgram, trace: RunTrace, report?: SavedReport): SharedProgram {
  const test = { ...run.test!, code: fingerprintOf(run.files), trace: JSON.stringify(trace) };
  return { ...run, test: report ? { ...test, report: JSON.stringify({ ...report, seed: run.seed }) } : test };
}

/** The user may have chosen another seed for the same test since. */
export function savedReportIn({ test, seed, amongOurs }: SharedProgram): SavedReport | undefined {
  const saved = read(test?.report, REPORT) as (SavedReport & { seed: number }) | undefined;
  return saved?.seed === seed && !amongOurs ? saved : undefined;
}

export function scriptedRunIn(saved: SharedProgram): ScriptedRun {
  const { test, seed, amongOurs, actions } = saved;
  const descriptor = protocolOf(saved);
  const protocol = descriptor.toCore(descriptor.fromTest(test!, amongOurs));
  return { setup: { program: codeIn(saved), protocol, test: test!.text, seed }, actions };
}

export function recordedRunIn(saved: SharedProgram): RecordedRun | undefined {
  const trace = read(saved.test?.trace, TRACE) as RunTrace | undefined;
  return trace && { ...scriptedRunIn(saved), trace };
}
