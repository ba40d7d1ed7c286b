/** The CS 3700 protocol: a key-value store whose replicas and clients send JSON over UDP. */
import type { AnyProtocol, Check } from '../../core/pkg/raft_debugger.js';
import type { Descriptor } from '../descriptor';

export const CS3700: Descriptor<AnyProtocol & { name: 'course' }> = {
  name: 'course',
  programName: 'a CS 3700 program',
  ...{ isEditable: true, canWalk: true, hasTests: true, mixesWithOurs: true },
  ...{ choosesVariables: true, choosesFaults: true, parts: [] },
  likeTests: Object.entries({ simple: 2, unreliable: 3, crash: 4, partition: 4, advanced: 4 }).flatMap(
    ([name, count]) => Array.from({ length: count }, (_, nth) => `${name}-${nth + 1}`),
  ),
  // Ten minutes with a request every other second, on a network that is slow enough to watch.
  freePlays: [
    {
      name: 'Free play',
      text: '{"lifetime": 600, "replicas": 5, "requests": 300, "mix": 0.2, "start_wait": 2, "max_packets": 900000}',
      hop: 8000,
    },
  ],
  presentation: { allowsPauses: true },
  invitation:
    'Your program is on the stage, and the course’s clients send it requests. Put a key, crash a process or cut links.',
  lineOfChange: 'changed it',
  cluster: ({ replicas, seed }) => `${replicas} replicas, seed ${seed}.`,
  // It came first, so nothing that is stored names it.
  claims: () => true,
  // The core refuses a word that is no check.
  fromTest: ({ checks }, amongOurs) => ({
    amongOurs,
    ...(checks !== undefined && { checks: (checks.match(/\S+/g) ?? []) as Check[] }),
  }),
  toTest: ({ checks = [] }) => ({ checks: checks.join(' ') }),
  toCore: ({ amongOurs, checks }, variables) => ({
    ...{ name: 'course', amongOurs },
    ...(checks && { checks }),
    ...(variables && { variables }),
  }),
  fromCore: ({ amongOurs = false, checks = [] }) => ({ amongOurs, checks }),
  plan: ({ seeds, faults = [], probes = false, amongOurs = false, unputKeys = false, variables = {} }) => ({
    protocol: { name: 'course', amongOurs, checks: [], variables, unputKeys },
    ...{ faults: [...faults], probes, seeds },
  }),
};
