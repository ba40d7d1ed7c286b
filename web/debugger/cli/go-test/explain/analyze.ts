/** Feeds a recording to the core, which reads it several times. The core must be loaded. */
import { createReadStream } from 'node:fs';
import {
  RecordedTest,
  type ReportPlan,
  type TestExplanation,
  type TestFailure,
} from '../../../core/pkg/raft_debugger.js';

export interface Analysis {
  explanation: TestExplanation;
  /** For each report, what a replay can add to it. */
  plans: (ReportPlan | undefined)[];
  /** The playback events of each group, as JSON lines. Empty unless they were asked for. */
  events: string[];
}

export interface AnalysisRequest {
  /** Without a recording, only a failure's own lines are reported. */
  recording: string | undefined;
  failure: TestFailure | undefined;
  /** The text of each source file, by its name in the recording. */
  files: Record<string, string>;
  wantsPlayback: boolean;
  signal?: AbortSignal | undefined;
}

export async function analyze({
  recording,
  failure,
  files,
  wantsPlayback,
  signal,
}: AnalysisRequest): Promise<Analysis> {
  const test = new RecordedTest(failure, wantsPlayback);
  try {
    do {
      if (recording === undefined) continue;
      for await (const piece of createReadStream(recording, {
        highWaterMark: 1 << 20,
        ...(signal && { signal }),
      }))
        if (!test.read(piece as Buffer)) break;
    } while (test.end_pass());
    const explanation = test.explanation(JSON.stringify(files));
    const plans = explanation.reports.map(({ plan }) => plan);
    for (const report of explanation.reports) delete report.plan;

    return { explanation, plans, events: explanation.groups.map((_, group) => test.take_playback(group)) };
  } finally {
    test.free();
  }
}
