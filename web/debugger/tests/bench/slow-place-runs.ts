/** The runs of slow-places.ts. Each failure, finding and lead goes to standard error with its test and seed. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Workspace } from '../../cli/go/workspace';
import { hasSameTrace, repeatOf } from '../../cli/go-test/engine/stuck';
import type { TestBinary } from '../../cli/go-test/engine/types';
import { analyze } from '../../cli/go-test/explain/analyze';
import { textsOf } from '../../cli/go-test/explain/explain';
import { prepareWork } from '../../cli/go-test/folder';
import { settingsOf } from '../../cli/go-test/options';
import type { SelectedTest } from '../../cli/go-test/pattern';
import { problemOf } from '../../cli/go-test/problem';
import { buildRecorded, recordingRequest } from '../../cli/go-test/record';
import { isFailure } from '../../cli/go-test/results';
import { requestOf, runOnce, surveyOf, type Work } from '../../cli/go-test/runs';
import { placeOfSeed, turnsOf } from '../../cli/go-test/slow-places';
import { realCore } from '../real-core';
import { CORRECT_LABS, type CorrectLab } from './correct-labs';

/** "unchecked" is a run without a verdict, or without a recording in which the rules could be checked. */
const KINDS = ['failures', 'excused', 'findings', 'leads', 'unchecked'] as const;

type Event = [kind: (typeof KINDS)[number], text: string];

interface Recorder {
  binary: TestBinary;
  files: Record<string, string>;
  recording: string;
}

async function eventsOfSeed(
  work: Work,
  recorder: Recorder,
  test: SelectedTest,
  seed: number,
): Promise<Event[]> {
  const place = placeOfSeed(turnsOf(await surveyOf(work, test), work.binary.folder), seed);
  if (!place) return [['unchecked', 'the test reaches no place']];

  const run = (await runOnce(work, test, seed))!;
  const problem = problemOf(run, work.code, work.settings.limits);
  if (problem) return [[isFailure(problem) ? 'failures' : 'unchecked', problem.message]];

  // An excused seed counts as its run without delays, but the rules must also hold in the run with the pauses.
  const events: Event[] = run.excused ? [['excused', run.excused.message]] : [];
  const request = { ...requestOf(work, test, seed), delays: place };
  const paused = run.excused ? await work.binary.run(request) : run;

  const { binary, files, recording } = recorder;
  rmSync(recording, { force: true });
  const recorded = await binary.run(recordingRequest(repeatOf(request, paused), recording));
  if (!hasSameTrace(paused, recorded)) return [...events, ['unchecked', 'recording has changed the run']];

  const { explanation } = await analyze({ recording, failure: undefined, files, wantsPlayback: false });
  if (explanation.groups.length === 0) events.push(['unchecked', 'no Raft was recorded']);
  for (const { report } of explanation.reports)
    events.push(['findings', `${report.title}: ${report.headline}`]);
  for (const { report } of explanation.leads ?? [])
    events.push(['leads', `${report.title}: ${report.headline}`]);
  return events;
}

async function runLab(lab: CorrectLab, percent: number, workspace: Workspace): Promise<void> {
  const folder = lab.write(join(workspace.folder, 'lab'));
  const settings = settingsOf({ 'slow-places': true, logs: join(workspace.folder, 'logs') });
  const work = await prepareWork(folder, workspace, settings, new AbortController().signal);
  if ('error' in work) throw new Error(work.error);

  const built = await buildRecorded(folder, workspace);
  if (built.kind !== 'built') throw new Error(built.reason);
  const recording = join(workspace.folder, 'recording.jsonl');
  const recorder = { binary: built.binary, files: textsOf(built.files), recording };

  const all: Event[] = [];
  let seed = 0;
  for (const [name, runs] of Object.entries(lab.runs)) {
    const test = work.tests.find((one) => one.name === name);
    if (!test) throw new Error(`${lab.name} has no ${name}`);

    // Each test goes on with the next seed, so that short tests together cover all places.
    const lastSeed = seed + Math.ceil((runs * percent) / 100);
    while (seed < lastSeed) {
      const events = await eventsOfSeed(work, recorder, test, ++seed);
      for (const [kind, text] of events)
        console.error(`${kind}: ${lab.name}, ${name}, seed ${seed}: ${text}`);
      all.push(...events);
    }
  }

  console.log(`runs-${lab.name} ${seed}`);
  for (const kind of KINDS) console.log(`${kind}-${lab.name} ${all.filter(([own]) => own === kind).length}`);
}

const [pattern = '', percent = '100'] = process.argv.slice(2);
(await realCore())();
for (const lab of CORRECT_LABS.filter(({ name }) => new RegExp(pattern).test(name)))
  await Workspace.with((workspace) => runLab(lab, Number(percent), workspace));
