import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Playback } from '../../../../src/engine/playback/events';
import { findIn } from '../../../../src/engine/playback/find';
import { linesOf, notesOnSkipped, readPlayback } from '../../../../src/engine/playback/format';
import { guessedRpc } from '../../../../src/engine/playback/guessed-rpc';
import { signOf } from '../../../../src/engine/playback/messages';
import { PlaybackIndex } from '../../../../src/engine/playback/playback-index';
import { Interpreter } from '../../../../src/engine/playback/variables';
import { frameAt, stretchOf } from '../../../../src/engine/playback/views';
import { KIND, REPLICA } from '../../../../src/engine/protocol/protocol';
import { programOf, withFiles } from '../../../../src/share/program-files';
import { programFile, readProgramFile } from '../../../../src/share/shared-program';
import { sceneOf } from '../../../../src/stage/replicas/frame-scene';
import { randomBelow, seeds } from '../../random';

const entries = (...terms: number[]) => terms.map((term) => ({ term, text: 'x' }));

const RUN: Playback = {
  header: { title: 'Two', members: ['a', 'b'], clients: ['c'] },
  events: [
    { at: 10, type: 'state', member: 'a', role: 'leader', term: 1 },
    { at: 10, type: 'request', id: 1, client: 'c', op: 'put', key: 'x', value: '1' },
    { at: 20, type: 'log', member: 'a', from: 1, entries: entries(1, 1) },
    { at: 20, type: 'send', id: 1, from: 'a', to: 'b', name: 'copy', arrives: 40, body: '{"key":"plum"}' },
    { at: 30, type: 'lose', id: 1, why: 'cut' },
    { at: 50, type: 'log', member: 'a', from: 2, entries: entries(2) },
    { at: 50, type: 'variables', member: 'a', changes: [{ name: 'term', text: '2' }] },
    { at: 60, type: 'links', cut: [['a', 'b']] },
  ],
};

const playbackIndex = new PlaybackIndex(RUN.header, RUN.events);
const WATCH = { trays: { first: 1, count: 2 }, events: { count: 9 }, message: 1 };

test("each tray shows its own replica's entry, even if a bug gave two entries one index and term", () => {
  const buggy = new PlaybackIndex(RUN.header, [
    { at: 1, type: 'log', member: 'a', from: 1, entries: [{ term: 1, text: 'x=1' }] },
    { at: 1, type: 'log', member: 'b', from: 1, entries: [{ term: 1, text: 'x=2' }] },
    { at: 2, type: 'state', member: 'b', commitIndex: 1 },
  ]);
  const { replicas } = sceneOf(frameAt(buggy, 2, 2, { trays: { count: 2 } }), String);

  expect(replicas.map(({ log }) => log?.tiles)).toEqual([
    [{ term: 1, command: 'x=1', state: 'pending' }, null],
    [{ term: 1, command: 'x=2', state: 'committed' }, null],
  ]);
  expect(replicas[0]!.term).toBeUndefined();
});

test('every moment is reproduced, and unreported state is unknown', () => {
  const termsOf = ({ trays }: ReturnType<typeof frameAt>) =>
    trays!.logs.flatMap(({ entries }) => entries.map(([term]) => term));
  const [late, early] = [frameAt(playbackIndex, 60, 25, WATCH), frameAt(playbackIndex, 25, 25, WATCH)];
  expect([termsOf(early), early.names, early.message?.fields]).toEqual([
    [1, 1, 0, 0],
    ['copy'],
    [['key', '"plum"']],
  ]);
  expect([termsOf(late), late.names, [...late.cuts], late.dropped[0]]).toEqual([[1, 2, 0, 0], [], [2, 0], 1]);
  expect(late.replicas[REPLICA.STRIDE + REPLICA.ROLE]).toBe(-1);
});

test('Find takes words and known fields', () => {
  expect(findIn(playbackIndex, 'says "PLUM"')).toMatchObject([{ at: 20, description: 'a sends copy to b' }]);
  expect(findIn(playbackIndex, 'a.term >= 2')).toMatchObject([{ at: 50 }]);
  expect(findIn(playbackIndex, 'S1.role = leader')).toMatchObject([{ at: 10 }]);
  expect(findIn(playbackIndex, 'leaders > 1')).toHaveProperty('message');
});

test.each([
  ['request_vote_rpc', {}, KIND.REQUEST_VOTE, 0],
  ['GIVE_VOTE', {}, KIND.VOTE, 1],
  ['noVote', {}, KIND.VOTE, 0],
  ['Vote', { voteGranted: false }, KIND.VOTE, 0],
  ['append', { entries: [1, 2] }, KIND.APPEND, 2],
  ['reject_append', {}, KIND.APPEND_ANSWER, 0],
])('the sign of %s', (type, fields, kind, note) => {
  expect(signOf(guessedRpc(type, fields))).toMatchObject({ kind, note });
});

test.each([
  [
    { current_role: 'Role.CANDIDATE', current_term: '4' },
    { role: 'candidate', term: 4 },
  ],
  [{ state: 'State', 'state.role': 'Leader' }, { role: 'leader' }],
  [
    { status: "'F'", my_vote: "'b'", comm_ind: '0' },
    { role: 'follower', votedFor: 'b', commitIndex: 0 },
  ],
  [{ leader: 'False', candidate: 'True' }, { role: 'candidate' }],
  [{ leader_id: "'a'" }, { role: 'leader', leader: 'a' }],
  [{ state: '2', last_log_term: '3' }, {}],
])('Raft’s state is read from %j', (variables, state) => {
  const changes = Object.entries(variables).map(([name, text]) => ({ name, text }));
  expect(new Interpreter('a', ['a', 'b'], {}).take(changes).state).toEqual(state);
});

test('the file to start is the replica, not the grader or a test', () => {
  const main = 'if __name__ == "__main__":';
  expect(
    programOf({ run: `#!python ${main} subprocess.Popen`, 'test_a.py': main, 'log.py': '', 'node.py': main }),
  ).toMatchObject({ main: 'node.py' });
  expect(programOf({ '../a.py': '' })).toHaveProperty('message');
});

test('a file that comes again replaces itself, and a folder with the main file is another program', () => {
  const program = { main: 'kv', files: { kv: 'import raft.node, util', 'raft/node.py': 'old' } };
  const after = (path: string) => withFiles(program, new Map([[path, 'new']]));
  expect(after('node.py')).toEqual({ main: 'kv', files: { ...program.files, 'raft/node.py': 'new' } });
  expect(after('util.py')).toEqual({ main: 'kv', files: { ...program.files, 'util.py': 'new' } });
  expect([after('raft/kv'), after('other.py')]).toEqual([null, null]);
});

const PROGRAM_1 =
  '{"raft_playground_program":1,"program":{"later":1,"main":"a.py","files":{"a.py":"pass"},"test":{"name":"t","text":"{}"},"seed":4,"amongOurs":true,"meanings":{"term":"t"},"actions":[{"at":5,"action":{"do":"heal"}}],"now":9}}\n';

test('files of version 1 are read whole, and written as version 2', () => {
  const program = readProgramFile(PROGRAM_1);
  expect('files' in program && programFile(program)).toBe(PROGRAM_1.replace(':1,', ':2,'));
  expect(readPlayback([...linesOf(RUN)].join('\r\n') + '{"at": 70, "ty')).toEqual(RUN);
});

test('a stored failure of the Rust lab names its moment and the student’s replica', () => {
  const text = readFileSync(
    new URL('../../../stored/programs/playback-of-lab.jsonl', import.meta.url),
    'utf8',
  );
  const { header, events } = readPlayback(text) as Playback;

  expect(header.yours).toEqual(['0000']);
  expect(events.filter(({ type }) => type === 'violation')).toMatchObject([{ at: header.opensAt }]);
});

test.each([{ opensAt: -1 }, { yours: 'a' }, { yours: ['nobody'] }])(
  'a header with %j is refused',
  (fields) => {
    const text = JSON.stringify({ raft_playground_playback: 1, members: ['a'], ...fields });
    expect(readPlayback(text)).toHaveProperty('message', expect.stringContaining(Object.keys(fields)[0]!));
  },
);

test.each(seeds(3))('a damaged file is refused with a place, or plays (seed %i)', (seed) => {
  const below = randomBelow(seed);
  const others = ['null', '-1', '0', '1e99', '9007199254740991', '[]', '{}', '"b"', '"__proto__"', ''];
  const damaged = (text: string) =>
    text.replace(/"\w+"|\d+/g, (token) => (below(60) === 0 ? others[below(others.length)]! : token));
  for (let round = 0; round < 300; round++) {
    const [read, program] = [
      readPlayback(damaged([...linesOf(RUN)].join(''))),
      readProgramFile(damaged(PROGRAM_1)),
    ];
    expect('files' in program ? program.main : program.place).not.toBe('');
    if ('place' in read) expect(read.place).toMatch(/^line \d+$/);
    else {
      const playbackIndex = new PlaybackIndex(read.header, read.events);
      expect(frameAt(playbackIndex, below(70), 0, WATCH).replicas.every(Number.isFinite)).toBe(true);
      expect(
        stretchOf(playbackIndex, 70, { ask: 'stretch', from: 0, to: 70, maxArrows: below(2), parts: 4 }).done,
      ).toBe(true);
    }
  }
});

test('a snapshot beyond the end of a log replaces that log', () => {
  const events: Playback['events'] = [
    { at: 1, type: 'log', member: 'a', from: 1, entries: entries(1) },
    { at: 2, type: 'log', member: 'a', from: 50_000_001, snapshot: 50_000_000, entries: entries(3) },
    { at: 3, type: 'log', member: 'a', from: 50_000_002, entries: entries(4) },
  ];
  const trays = { first: 50_000_000, count: 3 };
  const [log] = frameAt(new PlaybackIndex(RUN.header, events), 3, 3, { trays }).trays!.logs;

  expect(log).toMatchObject({
    index: 50_000_002,
    entries: [
      [0, ''],
      [3, 'x'],
      [4, 'x'],
    ],
  });
  expect(readPlayback([...linesOf({ ...RUN, events })].join(''))).toEqual({ ...RUN, events });
});

test.for<[Playback['events'][number], string]>([
  [{ at: 70, type: 'log', member: 'b', from: 3, snapshot: 1, entries: [] }, 'the log of b ends at 1'],
  [{ at: 70, type: 'log', member: 'b', from: 0, entries: [] }, 'must be from 1'],
  [{ at: 15, type: 'receive', id: 1 }, 'no earlier "send" has the id 1'],
  [{ at: 70, type: 'answer', id: 2, outcome: 'ok' }, 'no earlier "request" has the id 2'],
])('a file is refused if an event cannot apply: %o', ([event, reason]) => {
  const text = [...linesOf({ ...RUN, events: [...RUN.events, event] })].join('');
  expect(readPlayback(text)).toEqual({
    place: 'line 10',
    message: expect.stringContaining(reason) as string,
  });
});

test('events of an unknown type are counted and named', () => {
  const misspelled = ['State', 'State', 'sned'].map((type) => `${JSON.stringify({ at: 1, type })}\n`);
  const playback = readPlayback([...linesOf(RUN), ...misspelled].join('')) as Playback;

  expect(notesOnSkipped(RUN)).toEqual([]);
  expect(notesOnSkipped(playback)).toEqual([
    expect.stringMatching(/3 events .* "State", "sned"\. It knows state, /),
  ]);
});
