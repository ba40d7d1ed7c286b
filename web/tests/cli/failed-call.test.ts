/**
 * A link's failed call gets a true reason, and its advice leads to an answer.
 *
 * In the seeded programs, the shares of the wait agree with a separate account within 10 points, and the reason names
 * each fault that the button ends. Both accounts use the same definition of the places.
 */
import { expect, test, vi } from 'vitest';
import type { FailedCallView } from '../../src/engine/pkg/raft_playground';
import { isDown, isFrozen, rowOf } from '../../src/engine/protocol/packed';
import type { Action, Frame } from '../../src/engine/protocol/protocol';
import type { Request } from '../../src/engine/protocol/requests';
import { Simulator } from '../../src/engine/simulator';
import type * as Library from '../../src/library/index';
import { failureOf } from '../../src/share/failure';
import { readLink } from '../../src/share/link';
import { BUILT } from '../built-files';
import { randomBelow, sampleSize, seeds } from '../unit/random';
import { realCore } from '../unit/real-core';
import { RequestAccount, type Place } from './request-account';

const { Cluster, Refused, Unavailable } = (await import(
  new URL('raft-playground.mjs', BUILT).href
)) as typeof Library;
const loadCore = await realCore();

interface Setting {
  cluster: Library.Cluster;
  client: Library.ClusterClient;
  leader: string;
  others: string[];
}

/** Runs a program after a first put. Returns its link, and whether it failed. */
async function run(scenario: object, program: (setting: Setting) => Promise<unknown>) {
  const cluster = new Cluster(scenario);
  const client = cluster.clients[0]!;
  await client.put('x', '1');
  const leader = await cluster.leader();
  const others = cluster.replicas.filter((replica) => replica !== leader);

  let hasFailed = false;
  await program({ cluster, client, leader, others }).catch((error: unknown) => {
    if (!(error instanceof Unavailable)) throw error;
    hasFailed = true;
  });

  const link = await cluster.link('http://localhost:8080/');
  cluster.stop();
  return { link, hasFailed, leader };
}

/** The page's engine at a link's moment. */
async function open(link: string) {
  const shared = await readLink(new URL(link).hash);
  if ('place' in shared || typeof shared.scenario === 'string') throw new Error(JSON.stringify(shared));
  const call = failureOf(shared)?.call;
  if (!call || call.kind === 'wait') throw new Error('the link has no failed call');

  // Without a clock, the engine never stops halfway.
  const simulator = new Simulator(loadCore, () => 0);
  const { scenario, seed, actions, moment } = shared;
  simulator.answer({ type: 'open', text: scenario.text, seed, actions, to: moment.now });

  function frameAfter(request: Request): Frame {
    const reply = simulator.answer(request);
    if (!('frame' in reply)) throw new Error(JSON.stringify(reply));
    return reply.frame;
  }

  const ask = () => simulator.answer({ type: 'ask', inquiry: { ask: 'failed call', call, now: moment.now } });
  let reply = ask();
  if (reply.type === 'ask' && reply.answer.ask === 'loading') {
    await vi.dynamicImportSettled();
    reply = ask();
  }
  if (reply.type !== 'ask' || reply.answer.ask !== 'failed call' || !reply.answer.story) {
    throw new Error(`no story: ${JSON.stringify(reply)}`);
  }
  return { call, story: reply.answer.story, frameAfter };
}

type Opened = Awaited<ReturnType<typeof open>>;

/** Does what the button does, and returns the last frame. */
function followAdvice({ story, frameAfter }: Opened): Frame {
  const { from, actions, until, hash } = story.advice!;
  frameAfter({ type: 'go', to: from });
  for (const action of actions) frameAfter({ type: 'act', action: JSON.parse(action) as Action });

  const end = frameAfter({ type: 'advance', to: until });
  expect(end.hash).toBe(hash);
  return end;
}

const PLACES: [words: string, place: Place][] = [
  ["client's messages", 'link'],
  ['frozen replica', 'frozen'],
  ['for a leader', 'no leader'],
  ['for a disk', 'disk'],
  ['for a majority', 'majority'],
  // The separate account cannot see whether the leader has sent an entry.
  ['in a queue', 'majority'],
  ['lost attempt', 'lost'],
];

/** The share of each place in "Why?", in percent. */
function sharesIn({ explanation }: FailedCallView): Map<Place, number> {
  const shares = new Map<Place, number>();
  for (const { text } of explanation.reasons) {
    const [, percent, where] = /^(\d+)% of the time went ([^.]+)\./.exec(text) ?? [];
    const place = PLACES.find(([words]) => where?.includes(words))?.[1];
    if (place) shares.set(place, (shares.get(place) ?? 0) + Number(percent));
  }
  return shares;
}

/** Steps through a request's wait. Returns the separate account, and the frames. */
function watchWait({ call, frameAfter }: Opened, asked: number) {
  const account = new RequestAccount();
  const frames: Frame[] = [];

  for (let frame = frameAfter({ type: 'go', to: asked }); frame.now < call.at;) {
    const next = frameAfter({ type: 'step' });
    account.add(frame, Math.min(next.now, call.at) - frame.now);
    frames.push(frame);
    frame = next;
  }
  return { account, frames };
}

function randomFault(below: (limit: number) => number, { leader, others }: Setting): Action[] {
  const anyone = [leader, leader, ...others][below(others.length + 2)]!;
  const half = others.slice(0, Math.ceil(others.length / 2) + 1);
  const latency = 30 + below(300);

  const faults: Action[][] = [
    [{ do: 'crash', replica: anyone }],
    [{ do: 'pause', replica: anyone }],
    [{ do: 'isolate', replica: anyone }],
    half.map((replica) => ({ do: 'crash', replica })),
    half.map((replica) => ({ do: 'pause', replica })),
    [{ do: 'tune', disk: { sync_ms: 20 + below(500) } }],
    [{ do: 'tune', network: { loss: (1 + below(9)) / 10 } }],
    [{ do: 'tune', network: { latency_ms: [latency, latency + 20] } }],
    [{ do: 'link', between: ['Home', 'Center'], latency_ms: [latency, 2 * latency] }],
    others.map((other) => ({ do: 'link', between: [leader, other], latency_ms: [latency, latency] })),
    [{ do: 'isolate_region', region: 'Home' }],
    [{ do: 'fault', kind: 'crash', target: 'leader', every_ms: 50 + below(300), for_ms: 40 }],
  ];
  return faults[below(faults.length)]!;
}

function repair(cluster: Library.Cluster): void {
  cluster.act({ do: 'stop_faults' });
  cluster.heal();
  for (const replica of cluster.replicas) {
    cluster.restart(replica);
    cluster.act({ do: 'resume', replica });
  }
}

/** A random fault may come to nothing, such as the pause of a crashed replica. */
function actIfPossible(cluster: Library.Cluster, action: Parameters<Library.Cluster['act']>[0]): void {
  try {
    cluster.act(action);
  } catch (thrown) {
    if (!(thrown instanceof Refused)) throw thrown;
  }
}

/** One put, with faults before or during it, and perhaps a repair. */
function randomProgram(seed: number) {
  const below = randomBelow(seed);
  const replicas = below(2) === 0 ? 3 : 5;
  const regions = { Home: ['C1'], Center: Array.from({ length: replicas }, (_, nth) => `S${nth + 1}`) };
  const asking = { retry_ms: [0, 100, 300, 300, 1000][below(5)] };
  const timeout = [25, 60, 150, 400, 1000][below(5)]! + below(100);

  return run({ seed, replicas, regions, asking }, async (setting) => {
    const { cluster, client } = setting;
    const inject = () => randomFault(below, setting).forEach((action) => actIfPossible(cluster, action));

    for (let left = below(3); left > 0; left--) inject();
    await cluster.sleep(below(2) * below(300));
    if (below(3) === 0) void cluster.sleep(below(timeout)).then(inject);
    if (below(3) === 0) void cluster.sleep(below(timeout)).then(() => repair(cluster));

    const to = below(5) === 0 ? cluster.replicas[below(replicas)]! : 'leader';
    const put = client.put('x', '2', { to, timeout_ms: timeout });
    await put.finally(async () => {
      if (below(3) === 0) repair(cluster);
      if (below(3) === 0) await cluster.sleep(below(1000));
    });
  });
}

/** The two accounts may differ by this many percent of a wait, since the separate one only guesses which attempt an answer is for. */
const TOLERANCE = 10;

function expectNamesAreTrue(reason: string, frames: Frame[]): void {
  for (const [, names, state] of reason.matchAll(
    /((?:S\d(?:, | and )?)+),? (?:which )?(?:was|were) (down|frozen)/g,
  )) {
    const holds = state === 'down' ? isDown : isFrozen;
    const rows = names!.match(/S\d/g)!.map(rowOf);
    expect(
      frames.some((frame) => rows.every((row) => holds(frame, row))),
      reason,
    ).toBe(true);
  }
}

/** Each step of a repair, and the words with which a reason can name its fault. */
const FAULTS: [step: RegExp, fault: RegExp][] = [
  [/stop the faults/, /faults ke\w+ repeating|leader crashed \d+ times/],
  [/heal the links/, /cut|split into/],
  [/end the message loss/, /lost|losing|dropped/],
  [/make the disks fast/, /disk/],
  [/allow larger batches/, /backlog|queue/],
  [/raise the election timeout/, /election timeout|gave up before its votes/],
];

/** The law is about what the reader sees. A long repair has a general label, so "Why?" supplies its steps. */
function expectReasonNamesFaults({ reason, advice, explanation }: FailedCallView): void {
  if (!advice) return;
  const repair = `${advice.label}. ${explanation.reasons[0]!.text}`;
  const said = `${reason} [${repair}]`;

  for (const [step, fault] of FAULTS) {
    if (new RegExp(step, 'i').test(repair)) expect(reason, said).toMatch(fault);
  }

  for (const [, verb, names] of repair.matchAll(/(restart|unfreeze) ((?:S\d(?:, | and )?)+)/gi)) {
    const state = /restart/i.test(verb!) ? 'down|crashed' : 'frozen';
    for (const name of names!.match(/S\d/g)!) {
      const fault = `(?:${name}|Every replica)(?:(?:, | and )S\\d)*,? (?:which |had |is |are |was |were )*(?:${state})`;
      expect(reason, said).toMatch(new RegExp(fault));
    }
  }
}

/** These seeds have failed before: their links are too slow for any election, or are cut under a message. */
const KNOWN_SEEDS = [262327, 396950, 420707];
const SEEDS = [...new Set([...seeds(sampleSize(200, 12)), ...KNOWN_SEEDS])];

test.for(SEEDS)('a failed put’s reason and advice are true (seed %i)', async (seed) => {
  // A program whose put succeeds has nothing to explain, so take the next one.
  let program = await randomProgram(seed);
  for (let next = seed + 1; !program.hasFailed; next++) program = await randomProgram(next);

  const opened = await open(program.link);
  const { story, call } = opened;
  const said = `${story.outcome} ${story.reason}`;

  expectReasonNamesFaults(story);
  if (story.advice) {
    expect(
      followAdvice(opened)
        .answers.filter(({ op }) => op === 'put x=2')
        .at(-1)?.outcome,
      said,
    ).toBe('ok');
  } else {
    expect(said).toMatch(/too late: ok/);
  }

  if (story.outcome.includes('redirected')) {
    const { answers } = opened.frameAfter({ type: 'go', to: call.at, branch: 0 });
    expect(story.reason).toContain(`asked only ${answers.at(-1)!.from}`);
    return;
  }

  opened.frameAfter({ type: 'go', to: 0, branch: 0 });
  const { asked } = opened.frameAfter({ type: 'go', to: call.at }).answers.at(-1)!;
  const { account, frames } = watchWait(opened, asked);
  expectNamesAreTrue(story.reason, frames);

  const shares = sharesIn(story);
  for (const [, place] of PLACES) {
    const percent = (100 * (account.times.get(place) ?? 0)) / (call.at - asked);
    expect(Math.abs((shares.get(place) ?? 0) - percent), `${place}: ${said}`).toBeLessThanOrEqual(TOLERANCE);
  }
});

test('a redirect on its way is not called the answer', async () => {
  const { link } = await run({ replicas: 3 }, async ({ cluster, client, others }) => {
    const get = client.get('x', { to: others[0]!, timeout_ms: 100 });

    // The request is on its way already, so only the redirect is slow.
    cluster.act({ do: 'tune', network: { latency_ms: [200, 200] } });
    await get;
  });

  const { story } = await open(link);
  expect(story.reason).toMatch(/A redirect needed [\d.]+ ms to cross the link from S\d to C1/);
});

test.for([60, 100, 150])('under message loss, a timeout of %i ms blames the loss', async (timeout) => {
  let failures = 0;

  for (const seed of seeds(sampleSize(16, 4))) {
    const { link, hasFailed } = await run({ replicas: 3, seed }, ({ cluster, client }) => {
      cluster.act({ do: 'tune', network: { loss: 0.6 } });
      return client.put('x', '2', { timeout_ms: timeout });
    });
    if (!hasFailed) continue;
    failures++;

    const { story } = await open(link);
    expect(story.advice?.label, `seed ${seed}`).toMatch(/message loss/);
    expectReasonNamesFaults(story);
  }
  expect(failures).toBeGreaterThan(0);
});

const PATIENT = { election_timeout_ms: [1000, 2000], heartbeat_ms: 100 };

interface Example {
  scenario: object;
  program: (setting: Setting) => Promise<unknown>;
  /** `LEADER` stands for the first leader's name. */
  says: string;
  button: string | undefined;
}

const EXAMPLES: Record<string, Example> = {
  'an election': {
    scenario: { seed: 25 },
    program: ({ cluster, client, leader }) => {
      cluster.crash(leader);
      return client.put('x', '2', { timeout_ms: 250 });
    },
    says: 'put x=2 timed out after 250 ms. LEADER had crashed, and the election was not over.',
    button: 'Play to the answer',
  },
  'a late answer from far followers': {
    scenario: { replicas: 3, raft: PATIENT },
    program: ({ cluster, client, leader, others }) => {
      for (const other of others)
        cluster.act({ do: 'link', between: [leader, other], latency_ms: [300, 300] });
      return client.put('x', '2', { timeout_ms: 500 }).finally(() => cluster.sleep(1000));
    },
    says: 'a round trip from LEADER to its followers took about 600 ms. The answer came',
    button: undefined,
  },
  'a burst': {
    scenario: { replicas: 3, raft: { max_batch: 1, window: 1 } },
    program: ({ client }) =>
      Promise.allSettled(
        Array.from({ length: 120 }, (_, nth) => client.put(`k${nth}`, 'v', { timeout_ms: 500 })),
      ),
    says: "The request waited in LEADER's queue behind other entries.",
    button: 'Allow larger batches',
  },
  'repeated crashes': {
    scenario: { replicas: 3, seed: 30 },
    program: async ({ cluster, client }) => {
      cluster.act({ do: 'fault', kind: 'crash', target: 'leader', every_ms: 40, for_ms: 30 });
      await cluster.sleep(50);
      return client.put('x', '2', { timeout_ms: 5000 });
    },
    says: 'after 5,000 ms. The leader crashed 18 times',
    button: 'Stop the faults',
  },
  'a redirect': {
    scenario: {},
    program: ({ client, others }) => client.get('x', { to: others[0]! }),
    says: 'which was not the leader, and pointed to LEADER.',
    button: 'Send it to the leader',
  },
  'an expired session': {
    scenario: { clients: 2, start_with_sessions: false, asking: { sessions_kept: 1 } },
    program: ({ cluster, client }) => cluster.clients[1]!.put('y', '1').then(() => client.put('x', '2')),
    says: "C1's put x=2 ended with an unknown outcome. C1's session had expired",
    button: 'Send it again',
  },
  'a change whose new voters are down': {
    scenario: { voters: 3 },
    program: ({ cluster, leader }) => {
      for (const spare of ['S4', 'S5']) cluster.crash(spare);
      return cluster.configure([leader, 'S4', 'S5']);
    },
    says: 'The change to LEADER, S4 and S5 timed out after 10,000 ms. The new voters S4 and S5 were down.',
    button: 'Restart S4 and S5',
  },
  'a client that is cut off with its followers': {
    scenario: { regions: { West: ['S1', 'S2', 'C1'], East: ['S3', 'S4', 'S5'] } },
    program: ({ cluster, client }) => {
      cluster.act({ do: 'isolate_region', region: 'West' });
      return client.get('x');
    },
    says: 'after 10,000 ms. C1 was cut off from LEADER, the leader.',
    button: 'Heal the links',
  },
  'lossy links': {
    scenario: { replicas: 3, seed: 2 },
    program: ({ cluster, client, leader, others }) => {
      for (const other of others) cluster.act({ do: 'link', between: [leader, other], loss: 0.9 });
      return client.put('x', '2', { timeout_ms: 100 });
    },
    says: 'messages were lost, and LEADER had to send them again. Some links lost messages.',
    button: 'End the message loss',
  },
  'crashes after the timeout': {
    scenario: { replicas: 3 },
    program: ({ cluster, client, others }) =>
      client.put('x', '2', { timeout_ms: 5 }).finally(() => others.forEach((other) => cluster.crash(other))),
    says: 'to cross the link from C1 to LEADER. Now S1 and S2 are down.',
    button: 'Restart S1',
  },
  'the only replica, which is down': {
    scenario: { replicas: 1 },
    program: ({ cluster, client }) => {
      cluster.crash('S1');
      return client.put('x', '2', { to: 'S1', timeout_ms: 100 });
    },
    says: 'Every replica was down.',
    button: 'Restart S1 and send it again',
  },
};

test.for(Object.entries(EXAMPLES))('the words for %s', async ([, { scenario, program, says, button }]) => {
  const { link, leader } = await run(scenario, program);
  const opened = await open(link);
  const { outcome, reason, explanation, advice } = opened.story;

  expect(`${outcome} ${reason}`).toContain(says.replaceAll('LEADER', leader));
  expect(explanation.verdict).toBe(`${outcome} ${reason}`);
  expect(advice?.label).toBe(button);
  if (advice) followAdvice(opened);
});

test.for([
  ['an expired session', true],
  ['a redirect', false],
] as const)('after %s, sending again warns of an earlier effect: %s', async ([name, warns]) => {
  const { scenario, program } = EXAMPLES[name]!;
  const { story } = await open((await run(scenario, program)).link);

  expect(story.advice!.delay.includes('may have taken effect already')).toBe(warns);
});

test('after a repair, no retry is announced for a time after the answer', async () => {
  const regions = { Phone: ['C1'], Center: ['S1', 'S2', 'S3'] };
  const { link } = await run({ replicas: 3, seed: 37, regions }, ({ cluster, client }) => {
    cluster.act({ do: 'isolate_region', region: 'Phone' });
    return client.put('x', '2');
  });
  const { story, frameAfter } = await open(link);
  const { from, actions, until } = story.advice!;

  let frame = frameAfter({ type: 'go', to: from });
  for (const action of actions) frame = frameAfter({ type: 'act', action: JSON.parse(action) as Action });

  // The retry goes to a follower, which keeps it until the next heartbeat.
  const announced = new Set<number>();
  while (frame.now < until) {
    const wait = frame.situation!.wait;
    if (wait?.kind === 'retry' && typeof wait.retryAt === 'number') announced.add(wait.retryAt);
    frame = frameAfter({ type: 'step' });
  }

  expect(announced.size).toBe(1);
  expect(Math.max(...announced)).toBeLessThan(until);
});
