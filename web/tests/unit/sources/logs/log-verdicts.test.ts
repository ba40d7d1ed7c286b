/** A verdict counts only known voters, fits every member's later lines, and claims nothing about lines that we did not find. */
import { expect, test } from 'vitest';
import { linesOfReport } from '../../../../src/sources/logs/answer/report-text';
import { answer, campaign, journal, probe, REFUSED, trio, unfiltered, zap } from '../../log-lines';
import { open, sample, SAMPLES } from '../../log-samples';

async function answerOn(logs: string[]) {
  const { report } = await open(logs, 'm');
  return { report, text: linesOfReport(report).join('\n') };
}

test.each(['capnslog-learner', 'zap-failed-join'])('only the voters count in %s', async (name) => {
  expect((await answerOn(sample(name))).text).toContain(
    'That leaves 1 of 3 voters, and an election needs 2.',
  );
});

test('a member whose log ends with a shutdown is not down once the others hear from it', async () => {
  expect((await answerOn(sample('capnslog-log-ends'))).text).not.toContain('already down');
});

test('no answer says that the logs lack what we did not find', async () => {
  for (const name of Object.keys(SAMPLES)) {
    const { text } = await answerOn(sample(name));
    expect(text, name).not.toMatch(/do not show|no line shows|they lack|without logging|ends without/i);
  }
});

const follows = (time: string, id: string, leader = 'a1', term = 2): string =>
  `${time} raft.node: ${id} elected leader ${leader} at term ${term}`;

const elected = (time: string, id: string, term: number): string[] => [
  `${time} ${id} became candidate at term ${term}`,
  `${time} ${id} became leader at term ${term}`,
  follows(time, id, id, term),
];

const STOP = 'received signal; shutting down';
const FIRST = {
  a1: elected('07:00:01', 'a1', 2),
  b2: [follows('07:00:01', 'b2')],
  c3: [follows('07:00:01', 'c3')],
};

test('without a list of voters, a missing majority gets no count', async () => {
  const stopped = [`08:00:00 ${STOP}`];
  const tries = ['08:00:02', '08:00:04', '08:00:06'].flatMap((time, nth) => campaign(time, 3 + nth));
  const logs = { a1: [...FIRST.a1, ...tries], b2: [...FIRST.b2, ...stopped], c3: [...FIRST.c3, ...stopped] };

  const { report, text } = await answerOn(trio(logs));
  expect(report.problems).toMatchObject([{ cause: 'no-majority' }]);
  expect(text).not.toMatch(/That leaves|needs \d/);
});

test('a member that is elected after its shutdown is not down, even if we do not know its start', async () => {
  const restarted = [
    `08:00:00 ${STOP}`,
    '08:00:20 unknown words for a start',
    ...elected('08:00:22', 'a1', 3),
  ];
  const { report, text } = await answerOn(trio({ ...FIRST, a1: [...FIRST.a1, ...restarted] }));

  expect(report.excerpt?.lacks).toEqual(['consistency']);
  expect(text).toContain('was the leader at 08:00:22');
  expect(text).not.toMatch(/is down|There is no leader/);
});

test('if two members lead to the end, the answer names both', async () => {
  const forced = ['08:00:00 forcing restart of member c3 in cluster 1', ...elected('08:00:02', 'c3', 3)];
  const goesOn = probe('08:00:30', 'c3', REFUSED);
  const { report } = await answerOn(
    trio({ ...FIRST, a1: [...FIRST.a1, goesOn], c3: [...FIRST.c3, ...forced] }),
  );

  expect(report.end.leader).toBeUndefined();
  expect([report.end.headline, ...report.end.details].join(' ').match(/was the leader/g)).toHaveLength(2);
});

test("an outage includes the election timeout, also if the old leader's log ends early", async () => {
  const lost = (id: string) => `08:00:00 raft.node: ${id} lost leader a1 at term 3`;
  const [candidate, ...wins] = elected('08:00:00', 'b2', 3);
  const b2 = [...FIRST.b2, candidate!, lost('b2'), ...wins];
  const c3 = [...FIRST.c3, lost('c3'), follows('08:00:00', 'c3', 'b2', 3)];

  expect((await answerOn(trio({ ...FIRST, b2, c3 }))).text).toContain('no leader for at least 1.0 s');
});

const vault = (line: string) => journal('vault')(line.replace(' ', ' [INFO]  storage.raft: '));

const VAULT_LEADS = [
  unfiltered(
    vault(
      '09:00:00 initial configuration: index=1 servers="[{Suffrage:Voter ID:ash Address:192.0.2.11:8201}]"',
    ),
  ),
  vault('09:00:06 entering leader state: leader="Node at 192.0.2.11:8201 [Leader]"'),
];
const LOGS_ON = vault('09:10:30 starting snapshot up to: index=8200');

test.each([
  ['Stopping vault-unseal.service...', [], 'leader'],
  ['vault-unseal.service: Main process exited, code=exited, status=1/FAILURE', [], 'leader'],
  ['Stopping Vault unsealer...', [LOGS_ON], 'leader'],
  ['Stopping vault.service - Vault...', [], 'no-leader'],
  ['Stopping Vault...', [], 'no-leader'],
])('after “%s” and %j, the state is %s', async (message, later, state) => {
  const { report } = await answer(...VAULT_LEADS, journal('systemd')(`09:10:00 ${message}`), ...later);
  expect(report.end.state).toBe(state);
});

test('a list in which a later candidate has no vote gives no count', async () => {
  const [m1, ...others] = sample('vault-killed');
  const beforePromotion = m1!.slice(0, m1!.lastIndexOf('\n', m1!.indexOf('command=AddVoter server-id=m3')));
  const beforeElection = others.map((log) => log.replace(/^.*T08:54:(?:[1-5]\d|09\.[2-9])[^]*/m, ''));

  expect((await answerOn([beforePromotion, ...beforeElection])).text).not.toContain('of 2 voters');
});

test('a pre-vote names its writer', async () => {
  const vote = 'a1 [logterm: 4, index: 90, vote: 0] cast MsgPreVote for b2 [logterm: 4, index: 90] at term 4';
  const { report } = await answer(zap(`09:00:01 ${vote}`, probe('09:00:02', 'c0ffee00', REFUSED)));
  expect(report.excerpt?.lacks).not.toContain('writers');
});

test('in one file with the lines of several members, nobody gets another member’s name', async () => {
  const lines = [
    '2027-01-05 03:55:12.286787 I | etcdserver: published {Name:birch ClientURLs:[http://192.0.2.2:2379]} to cluster c1',
    '2027-01-05 03:55:12.321580 I | etcdserver: b2 initialized peer connection; fast-forwarding 8 ticks',
    'raft2027/01/05 03:55:21 WARN: a1 stepped down to follower since quorum is not active',
    'raft2027/01/05 03:55:21 INFO: a1 became follower at term 2',
  ];
  const { text } = await answerOn([lines.join('\n')]);
  expect(text).toContain('a1 stepped down');
  expect(text).not.toContain('birch stepped down');
});
