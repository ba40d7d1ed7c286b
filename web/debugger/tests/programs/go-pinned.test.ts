/** What must stay the same for Rafts in Go: a stored build's run, and what `search` and `test` call each planted bug. */
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { buildRaft } from '../../cli/lab/build';
import { readLab } from '../../cli/lab/folder';
import { foundIn } from '../../grading/found-schedule';
import { fullReportOf } from '../../grading/full-report';
import { planFor } from '../../grading/search-program';
import type { Program } from '../../../src/files/program';
import { testOf } from '../../protocols/descriptor';
import { readProgramFile } from '../../../src/share/shared-program';
import { bug as planted, BUGS, writeLab } from './lab-folders';
import { asVariants, inVariant, VARIANT } from './lab-variants';
import { CORRECT, reported, reportsOfTest, type Reported } from './recorded-bugs';
import { goTo, planForLab, searched, staged } from './run';

describe('the stored build of a Raft that votes for the longer log', () => {
  const program = readProgramFile(
    readFileSync(new URL('../../../tests/stored/programs/go-found.program.json', import.meta.url), 'utf8'),
  );
  if (!('files' in program)) throw new Error(program.message);
  const found = foundIn(program)!;
  const bug = {
    name: 'Vote for an older log',
    at: 2_111_942,
    place: { file: 'raft.go', line: 184, function: 'RequestVote' },
  };

  test('has the same bug in the search', async () => {
    expect((await searched(program, planFor(found, {}), found)).found!.fault).toMatchObject(bug);
  });

  test('has the same events on the stage', async () => {
    const setup = { test: testOf(found.replicas), seed: found.seed, lab: found.lab! };
    const { events } = (await goTo(await staged(program, setup, found.actions), 2.2)).playbackIndex;
    expect(events.filter(({ type }) => type === 'violation')).toMatchObject([
      bug,
      { name: 'Committed entry lost', at: 2_119_942 },
    ]);
    // Sentences may be reworded, so `text` is left out.
    const keys = 'at type id from to member name arrives body why role term votedFor commitIndex'.split(' ');
    const ofRun = events.filter(({ type }) => !['variables', 'links'].includes(type));
    const hash = createHash('sha256').update(JSON.stringify(ofRun, keys)).digest('hex');
    expect([ofRun.length, hash.slice(0, 16)]).toEqual([212, '1f3a9af7879ea6a6']);
  });
});

test.each([
  ['kv', 'Write applied twice'],
  ['rawnode', 'Vote forgotten'],
])('the stored build in %s-found.program.json has its bug at the same time and line', async (name, title) => {
  const program = readProgramFile(
    readFileSync(
      new URL(`../../../tests/stored/programs/${name}-found.program.json`, import.meta.url),
      'utf8',
    ),
  );
  if (!('files' in program)) throw new Error(program.message);
  const found = foundIn(program)!;
  const { at, place } = found.fault;
  expect((await searched(program, planFor(found, {}), found)).found!.fault).toMatchObject({
    name: title,
    at,
    place,
  });
  const { seed, replicas, kv, rawNode, actions } = found;
  const setup = { test: testOf(replicas), seed, ...(kv && { kv }), ...(rawNode && { rawNode }) };
  const { events } = (await goTo(await staged(program, setup, actions), at / 1e6)).playbackIndex;
  expect(events.find(({ type }) => type === 'violation')).toMatchObject({ name: title, at });
});

/** A loop that releases its lock in each round only slows a test down. */
const REACHED = Object.fromEntries(Object.entries(BUGS).filter(([name]) => name !== 'busyLoop'));
const WHOLE_ENTRY = planted('apply', '.Command}', '}');

/** These do no harm in most runs. */
const DEPARTURES = {
  replyWithoutTerm: planted(
    'obeys',
    '\trf.see(args.Term)\n',
    '\tif args.Term < rf.term {\n\t\treturn false\n\t}\n$&',
  ),
  matchFalls: planted('replicate', 'success && end > rf.match[to]', 'success'),
  // Our Raft sends each entry at once, so its log only grows past what it has sent if it leaves out some calls.
  nextFromLength: planted(
    'replicate',
    'go rf.send(to, method, args, func(success bool) {',
    'if rand.Intn(2) == 0 { return }\n$&\nif success { defer func() { rf.next[to] = rf.last() + 1 }() }',
  ),
  denialResets: planted('RequestVote', '\treply.Term = rf.term', '\trf.wait()\n$&'),
  oldReplies: planted(
    'send',
    'rf.term == args.Term',
    '$& || method != "RequestVote" && rf.role == leader && reply.Term < rf.term',
  ),
};

describe('a planted bug in a new build', () => {
  type Name = keyof typeof BUGS;
  const names = Object.keys(BUGS) as Name[];
  let program: Required<Program>;
  let source: string;
  let ofTest: Map<string, Reported>;

  // A build takes seconds, so one build holds all bugs.
  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'raft-go-'));
    source = writeLab(folder, 2025, ...asVariants(BUGS), VARIANT);
    program = await buildRaft(await readLab(folder)).finally(() => rmSync(folder, { recursive: true }));
    ofTest = await reportsOfTest({ ...REACHED, wholeEntry: WHOLE_ENTRY }, DEPARTURES);
  }, 600_000);

  /** The title, and the function of the report's first line. */
  const REPORTS: Record<Name, [title: string, inFunction: string]> = {
    twoVotes: ['Two votes', 'RequestVote'],
    clearedVote: ['Two votes', 'RequestVote'],
    longerLogWins: ['Vote for an older log', 'RequestVote'],
    lateVotes: ['No majority', 'stand.func1'],
    unsavedVote: ['Vote forgotten', 'RequestVote'],
    unsavedEntries: ['Log forgotten', 'AppendEntries'],
    blindTruncation: ['Entry removed', 'AppendEntries'],
    noCheckOfPrevLogTerm: ['Conflict accepted', 'AppendEntries'],
    figure8: ['Commit of an old term', 'commit'],
    minorityCommits: ['Commit without a majority', 'commit'],
    saveDropsSnapshot: ['Snapshot lost', 'persist'],
    snapshotDropsTail: ['Entry removed', 'InstallSnapshot'],
    indexOutOfRange: ['Error', 'termAt'],
    sendUnderLock: ['Deadlock', 'apply'],
    busyLoop: ['Busy loop', 'apply'],
  };

  test.each(names)(
    '%s has its title and function, and the same line wherever `test` reaches it',
    async (name) => {
      const found = (await searched(inVariant(program, name), planForLab(100))).found!;
      const { fault } = found;
      expect([fault.name, fault.place?.function]).toEqual(REPORTS[name]);
      const places = [fault.place, fault.also?.[1]].flatMap((place) => [place, ...(place?.callers ?? [])]);
      expect(places.map((place) => place?.function)).toContain(BUGS[name].inFunction);
      if (name in REACHED)
        expect(ofTest.get(name)).toEqual(reported(fullReportOf(found, program.files)!, source));
    },
  );

  test.each([
    ['replyWithoutTerm', 'Reply without the term', 'AppendEntries'],
    ['matchFalls', 'matchIndex not as acknowledged', 'replicate.func1'],
    ['nextFromLength', 'nextIndex not as acknowledged', 'replicate.func2.1'],
    ['oldReplies', 'Reply from an earlier term', 'replicate.func3'],
    ['denialResets', 'Denied vote postpones the election', 'RequestVote'],
  ])('a recording of %s has a lead', (name, title, inFunction) => {
    expect(ofTest.get(name)).toMatchObject({ title, inFunction });
  });

  test('a recording of the correct Raft has neither a report nor a lead', () => {
    expect(ofTest.get(CORRECT)).toBeUndefined();
  });

  test('`test` reports a wrong value on applyCh at its send', () => {
    expect(ofTest.get('wholeEntry')).toEqual({
      title: 'Applied command differs',
      inFunction: 'apply',
      line: 'applyCh <- message',
    });
  });
});
