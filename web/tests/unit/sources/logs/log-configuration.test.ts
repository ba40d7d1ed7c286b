/** The configuration mistakes that the lines of HashiCorp's products establish, and the nearest harmless lines. */
import { expect, test } from 'vitest';
import { linesOfReport } from '../../../../src/sources/logs/answer/report-text';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import { consul, nomad, vault } from '../../log-lines';
import { open } from '../../log-samples';

const starts = (own: string, ...hosts: string[]) => [
  `10:00:00 initial configuration: index=${hosts.length} servers="[${hosts.map((host) => `{Suffrage:Voter ID:id-${host} Address:${host}:8300}`).join(' ')}]"`,
  `10:00:00 entering follower state: follower="Node at ${own}:8300 [Follower]" leader=`,
];
const leads = (own: string) => `10:00:09 entering leader state: leader="Node at ${own}:8300 [Leader]"`;
const FAILS = '10:00:05 Election timeout reached, restarting election';
const OTHER_EXPECT = 'Member has a conflicting expect value. All nodes should expect the same number.';
const [A, B, C] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

async function read(...logs: string[]) {
  const { report } = await open(logs, 'm');
  const causes = report.problems.map(({ cause }) => cause);
  return {
    causes,
    logged: report.logged,
    headline: report.end.headline,
    text: linesOfReport(report).join('\n'),
    fails: showsFailure(report),
  };
}

test.each([
  'Two nodes are in bootstrap mode. Only one node should be in bootstrap mode, not adding Raft peer.: node_to_add=b other=a',
  "'a' and 'b' are both in bootstrap mode. Only one node should be in bootstrap mode, not adding Raft peer.",
  'skipping adding Raft peer because an existing peer is in bootstrap mode and only one server should be in bootstrap mode',
  'peer has bootstrap mode. Expect disabled',
  OTHER_EXPECT,
])('one line names a bootstrap conflict: %s', async (line) => {
  expect(await read(nomad(`10:00:00 ${line}`))).toMatchObject({ causes: ['bootstrap'], fails: true });
});

test('a leader that refuses a second bootstrap server fails, also in a complete log', async () => {
  const log = consul(...starts(A, A), leads(A), '10:00:10 Only one node should be in bootstrap mode');
  expect(await read(log)).toMatchObject({ causes: ['bootstrap'], fails: true });
});

test('a conflict before an election has ended', async () => {
  expect((await read(consul(`10:00:01 ${OTHER_EXPECT}`, leads(A)))).causes).toEqual([]);
});

test.each([[[A, B]], [[A, B, C]]])(
  'leaders that list only themselves are separate clusters: %j',
  async (hosts) => {
    const { headline, fails } = await read(
      ...hosts.map((host) => consul(...starts(host, host), leads(host))),
    );
    expect(headline).toMatch(/each led a separate cluster: .* listed 1 voter/);
    expect(fails).toBe(true);
  },
);

test('leaders whose lists overlap are not', async () => {
  const { causes } = await read(consul(...starts(A, A), leads(A)), consul(...starts(B, A, B), leads(B)));
  expect(causes).not.toContain('bootstrap');
});

test('a server that is missing from its own list has probably moved', async () => {
  const { headline, text } = await read(nomad(...starts(B, A), FAILS));
  expect(headline).toMatch(/10\.0\.0\.2:8300 .* 1 voter \(10\.0\.0\.1:8300\)\. Its address probably changed/);
  expect(text).not.toContain('a full member list');
});

test('a named cause is not followed by "Cause unknown"', async () => {
  const complaint = '10:00:06 No cluster leader';
  expect((await read(nomad(complaint))).text).toContain('Cause unknown');
  expect((await read(nomad(...starts(B, A), FAILS, complaint))).text).not.toContain('Cause unknown');
});

test.each([
  ['is listed', [...starts(A, A, B), FAILS]],
  ['leads anyway', [...starts(B, A), FAILS, leads(B)]],
  ['becomes a follower again', [...starts(B, A), FAILS, starts(B)[1]!.replace(':00 ', ':06 ')]],
  ['does not complain', starts(B, A)],
  ['is listed by name', [...starts(B, 'vault-0'), FAILS]],
  ['listens on all addresses', [...starts('0.0.0.0', A), FAILS]],
  ['has no list yet', [...starts(B), FAILS]],
])('the address is not blamed if the server %s', async (_, lines) => {
  expect((await read(nomad(...lines))).causes).not.toContain('wrong-address');
});

test('the address is not blamed in Consul, which finds its voters by ID', async () => {
  expect((await read(consul(...starts(C, A, B), FAILS))).causes).not.toContain('wrong-address');
});

const NO_VOTE = 'not part of stable configuration, aborting election';

test('a server without a vote, whose address is listed as a voter, probably has a new ID', async () => {
  const { headline, fails } = await read(consul(...starts(A, A), `10:00:07 ${NO_VOTE}`));
  expect(headline).toMatch(/with the ID id-10\.0\.0\.1\. Its own ID probably changed/);
  expect(fails).toBe(true);
});

test.each([
  ['says so much later', [...starts(A, A, B), `10:20:00 ${NO_VOTE}`]],
  [
    'is a non-voter',
    [...starts(A, A, B).map((line) => line.replace('Voter', 'Nonvoter')), `10:00:07 ${NO_VOTE}`],
  ],
])('the ID is not blamed if the server %s', async (_, lines) => {
  expect((await read(consul(...lines))).text).not.toContain('own ID');
});

const SERVERS = [`{Suffrage:Voter ID:a Address:${A}:8300}`, `{Suffrage:Nonvoter ID:b Address:${B}:8300}`];

test.each([
  [
    'wrapped',
    `2018/01/24 19:03:14 [INFO] raft: Initial configuration (index=7): [\r\n${SERVERS.join('\r\n  ')}]`,
  ],
  ['from consul info', `raft:\n\tlatest_configuration = [${SERVERS.join(' ')}]\n`],
])('a member list is read: %s', async (_, paste) => {
  expect((await read(paste)).text).toContain('1 voter (10.0.0.1:8300) and 1 non-voter (10.0.0.2:8300)');
});

test('a listed server that gossip does not know is named', async () => {
  const line = `10:00:00 unable to get address for server, using fallback address: id=b fallback=${B}:8300 error="Could not find address for server id b"`;
  expect((await read(consul(line))).text).toContain(
    'a server at 10.0.0.2:8300, but gossip knew no live server',
  );
});

test('a failed vote request is read without the start of its line', async () => {
  const line = `requestVote RPC: target="{Voter ${B}:4647 ${B}:4647}" error="dial tcp ${B}:4647: connect: no route to host"`;
  expect((await read(line)).headline).toContain('10.0.0.2:4647');
});

const anHourLater = (...lines: string[]) => lines.map((line) => line.replace('10:', '11:'));

test.each([
  ['announces its election', (host: string) => `New leader elected: payload=id-${host}`],
  ['adds a server', (host: string) => starts(host, host, `${host}0`)[0]!.replace(/.*initial/, 'updating')],
])('clusters stay separate after each leader %s', async (_, message) => {
  const logs = [A, B, C].map((host) =>
    consul(...starts(host, host), leads(host), `10:00:10 ${message(host)}`),
  );
  expect(await read(...logs)).toMatchObject({ causes: ['bootstrap'], fails: true });
});

test('leaders at different times may be one cluster, or one server', async () => {
  const early = nomad(...starts(A, A), leads(A));
  const replaced = await read(early, nomad(...anHourLater(...starts(B, B, C), leads(B))));
  expect(replaced.causes).not.toContain('bootstrap');
  const wiped = await read(early, nomad(...anHourLater(...starts(B, B), leads(B))));
  expect(wiped.headline).toContain('may also be one server');
});

const ELECTIONS = nomad(FAILS, ...anHourLater(FAILS));
const WON = '10:00:09 election won: tally=2';
const rejects = (host: string) =>
  `10:00:01 rejecting vote request since our last term is greater: candidate=${host}:8300`;

test.each([
  ['words before the first line', `Output: ${ELECTIONS}`],
  ['a first line that is cut', ELECTIONS.replace(/^/gm, 'server_1 | ').slice(3)],
  ['a wildcard address', vault(rejects('0.0.0.0'), WON, leads('0.0.0.0'))],
  ['a new address', nomad(...starts(A, A), leads(A), ...anHourLater(...starts(B, A), FAILS))],
])('a log has one writer despite %s', async (_, log) => {
  expect((await read(log)).logged).toHaveLength(1);
});

test.each([
  ['two prefixes', [`one | ${nomad(FAILS)}\ntwo | ${nomad(FAILS)}`]],
  ['two files with the same wildcard', [vault(...starts('[::]')), vault(leads('[::]'))]],
  ['a moved server after its peer', [nomad(leads(A), ...anHourLater(...starts(C, A, B)))]],
])('writers stay apart: %s', async (_, logs) => {
  expect((await read(...logs)).logged.filter((name) => name !== 'a member')).toHaveLength(2);
});

test('lines without a known writer make no second leader', async () => {
  const { text } = await read(nomad(rejects(A), WON, leads(A)));
  expect(text.match(/was the leader at/g)).toHaveLength(1);
  expect(text).toContain('and perhaps others.');
});

test('a masked member list still shows its voters', async () => {
  expect((await read(consul(...starts('x.x.x.1', 'x.x.x.1', 'x.x.x.2')))).text).toContain('had 2 voters');
});
