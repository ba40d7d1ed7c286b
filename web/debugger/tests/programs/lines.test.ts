/** From what the stage shows to its line, and through the lines of a step. */
import { describe, expect, test } from 'vitest';
import {
  historyOfCell,
  originOfChange,
  originOfSend,
  timesOfSteps,
} from '../../../src/engine/playback/origins';
import { PlaybackIndex } from '../../../src/engine/playback/playback-index';
import { variablesAt } from '../../../src/engine/playback/views';
import type { Stamped } from '../../../src/engine/protocol/protocol';
import type { Program } from '../../../src/files/program';
import { mistakeInStep, MAX_LINES, type Query } from '../../runtimes/probe';
import { starter } from '../../runtimes/starters';
import { Replay } from '../../workbench/walk/replay';
import { causeOf, effectsOf, positionOf, valuesAfter } from '../../workbench/walk/walk-values';
import { goTo, service, setupOf, staged, testFile } from './run';

function replayOf(program: Program, test = testFile(), actions: Stamped[] = []) {
  const replay = new Replay(service, setupOf(program, { test }));
  return async (query: Query, until = 'at' in query ? query.at : 1e6) => {
    const { steps } = await replay.find(query, actions, until, () => true);
    expect(steps.map(mistakeInStep).filter(Boolean)).toEqual([]);
    return steps;
  };
}

describe.each([
  ['python', 'self.commit_index += 1', 'commit_index', 'advance_commit'],
  ['javascript', 'this.commitIndex += 1', 'commitIndex', 'advanceCommit'],
] as const)('the starter in %s', (language, statement, commitIndex, caller) => {
  const program = starter(language, 'complete');
  const file = program.main;
  const line = program.files[file]!.split('\n').findIndex((text) => text.includes(statement)) + 1;
  const test_ = testFile({ requests: 6 });
  const actions: Stamped[] = [
    { at: 2_200_000, action: { do: 'crash', replica: 'S2' } },
    { at: 2_600_000, action: { do: 'restart', replica: 'S2' } },
  ];
  const played = async () => (await goTo(await staged(program, { test: test_ }, actions), 4)).playbackIndex;

  test('a replay finds the steps in which a line ran, and the values there', async () => {
    const playbackIndex = await played();
    const find = replayOf(program, test_, actions);
    const changes = playbackIndex.events
      .filter((event) => event.type === 'variables')
      .filter(({ place }) => place?.line === line);
    const hits = await find({ file, line }, 4e6);
    expect(changes.length).toBeGreaterThan(10);
    expect(new Set(hits.map(({ member, at }) => `${member} ${at}`))).toEqual(
      new Set(changes.map(({ member, at }) => `${member} ${at}`)),
    );

    const change = changes.findLast(({ place }) => place!.callers![0]!.function === caller)!;
    const origin = originOfChange(change, commitIndex)!;
    const steps = await find({ member: change.member, at: change.at });
    const { step, line: nth } = positionOf(steps, origin)!;
    expect(causeOf(steps[step]!)).toMatch(/^receives AppendEntriesResponse from 000\d$/);
    expect(effectsOf(steps[step]!, nth)).toEqual([`${commitIndex} = ${change.changes[0]!.text}`]);
    expect(valuesAfter(steps[step]!, nth).locals).toMatchObject([
      { name: 'index', text: change.changes[0]!.text },
    ]);
    const call = positionOf(steps, origin, origin.place.callers![0])!;
    expect(steps[call.step]!.lines[call.line]!.place.function).toBe(caller);
    const end = valuesAfter(steps.at(-1)!, steps.at(-1)!.lines.length - 1).variables;
    expect(end).toEqual(
      variablesAt(playbackIndex, playbackIndex.addressOf(change.member), change.at).variables,
    );
  });

  test('each message of a replica that restarts is found in its step, going forward and back', async () => {
    const playbackIndex = await played();
    const find = replayOf(program, test_, actions);
    const sent = playbackIndex.messages.filter(({ from }) => from === 1).map(({ event }) => event);
    const afterRestart = sent.filter(({ at }) => at >= 2_600_000).slice(0, 6);
    for (const send of [...afterRestart, sent[2]!].filter(({ name }) => name !== 'hello')) {
      const steps = await find({ member: '0001', at: send.at });
      const { step, line: nth } = positionOf(steps, originOfSend(send)!)!;
      expect(effectsOf(steps[step]!, nth).at(-1)).toContain(`sends ${send.name} to `);
      expect(timesOfSteps(playbackIndex, 1, 4e6)).toContain(send.at);
    }
    expect(afterRestart).toHaveLength(6);
  });
});

const PYTHON = `import socket, sys, time; sock = socket.socket(type=socket.SOCK_DGRAM)
class Replica:
  def double(self, n):
    return 2 * n
  def run(self):
    self.role, self.term, self.log = 'leader', 1, [{'term': 1}, {'term': 1}]
    time.sleep(0.2)
    self.term = self.double(
      sum(e['term'] for e in self.log))
    for n in [5]:
      self.log[1:] = [{'term': n}]
    self.role = 'follower'
    self.log[1]['acks'] = 1
    self.log.pop()
    if self.term < 0:
      self.term = 0
    sock.sendto(b'{"src": "0000", "dst": "FFFF", "leader": "FFFF", "type": "x"}', ('localhost', int(sys.argv[1])))
    time.sleep(0.2)
    for n in range(9999):
      self.double(n)
    time.sleep(99)
Replica().run()`;

const JAVASCRIPT = `class Replica extends Server {
  constructor() { super(); this.setTimer(200); }
  double(n) {
    return 2 * n; }
  role = 'leader'; term = 1; log = [{ term: 1 }, { term: 1 }];
  tick() {
    if (this.term > 1) return this.spin();
    this.term = this.double(
      this.log.reduce((sum, e) => sum + e.term, 0));
    for (const n of [5])
      this.log.splice(1, 1, { term: n });
    this.role = 'follower';
    this.log[1].acks = 1;
    this.log.pop();
    if (this.term < 0)
      this.term = 0;
    this.send({ dst: 'FFFF', type: 'x' });
    this.setTimer(200); }
  spin() { for (let n = 0; n < 9999; n++)
    this.double(n); }
}`;

describe.each([
  ['main.py', PYTHON, ['8', '4', '8 term = 4', '10', "11 log[1] = {'term': 5}", '10']],
  ['main.js', JAVASCRIPT, ['6', '7', '8', '3', '4', '8 term = 4', '10', '11 log[1] = {term: 5}']],
])('%s', (file, code, start) => {
  const program = { main: file, files: { [file]: code } };

  test('a statement counts once, and comes again if it changes something after a call', async () => {
    const find = replayOf(program);
    const { at } = (await find({ file, line: 9 })).find(({ member }) => member === '0000')!;
    const [step] = await find({ member: '0000', at });
    const described = step!.lines.map(({ place }, nth) => [place.line, ...effectsOf(step!, nth)].join(' '));
    expect(described.filter((_, nth) => file.endsWith('js') || nth > 0).slice(0, start.length)).toEqual(
      start,
    );
    expect(described).toContain('17 sends x to FFFF');
    expect(step!.lines.find(({ place }) => place.line === 4)).toMatchObject({ locals: [['n', '2']] });
    expect(await find({ file, line: 16 })).toEqual([]);
  });

  test('the head of a function stands for its calls, and a long step is cut', async () => {
    const find = replayOf(program);
    const calls = (await find({ file, line: 3 })).filter(
      ({ member, isFirst }) => member === '0000' && !isFirst,
    );
    expect(calls).toHaveLength(2);
    const [step] = await find({ member: '0000', at: calls[1]!.at });
    expect(step!.isCut).toBe(true);
    expect(step!.lines).toHaveLength(MAX_LINES);
  });

  test('a log cell knows its lines, and a state between two lines is no event', async () => {
    const { playbackIndex } = await goTo(await staged(program), 0.3);
    const history = historyOfCell(playbackIndex, 0, 3e5, 2).map(({ what, origin }) => [
      what,
      origin?.place.line,
    ]);
    expect(history).toEqual([
      ['written', undefined],
      ['replaced', 11],
      ['changed', 13],
      ['removed', 14],
    ]);
    const electionsOf = ({ lines }: PlaybackIndex) =>
      lines.map(({ text }) => text).filter((text) => text.startsWith('0000 becomes'));
    expect(electionsOf(playbackIndex)).toEqual([
      '0000 becomes leader in term 1',
      '0000 becomes follower in term 4',
    ]);
    expect(playbackIndex.replicaStatesAt(3e5)[0]).toMatchObject({ length: 1 });
    expect(electionsOf(new PlaybackIndex(playbackIndex.header, playbackIndex.events))).toEqual(
      electionsOf(playbackIndex),
    );
  });
});
