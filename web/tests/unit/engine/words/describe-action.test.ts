import { expect, test } from 'vitest';
import { actionText } from '../../../../src/engine/words/describe-action';
import type { Action } from '../../../../src/engine/protocol/protocol';
import { crossing } from '../../../../src/panels/controls/crossing';

const PUT = { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' } as const;

test.for<[Action, string]>([
  [{ ...PUT, op: 'compare_and_set', expect: '0', to: 'S2' }, 'C1 sends “cas x=1 if it is 0” to S2'],
  [{ do: 'replace', replica: 'S2', by: 'S6', ask: 'S1' }, 'ask S1 to replace S2 with S6'],
  [
    { do: 'cut', links: crossing(['S1', 'S2', 'S3'], ['S4', 'S5'], 'both') },
    'S4 and S5 are cut off from S1, S2 and S3',
  ],
  [{ do: 'cut', links: crossing(['S5'], ['S1', 'S2'], 'AB') }, 'cut the links from S5 to S1 and S2'],
  [{ do: 'heal', links: crossing(['S1'], ['S2'], 'both') }, 'heal the link between S1 and S2'],
  [
    { do: 'cut', links: [...crossing(['S1'], ['S2'], 'AB'), ...crossing(['S3'], ['S4'], 'AB')] },
    'cut the links from S1 to S2 and from S3 to S4',
  ],
  [{ do: 'cut', links: [] }, 'cut no link'],
  [{ do: 'partition', groups: [['S1', 'S2'], ['S3']] }, 'split the network into {S1, S2} and {S3}'],
  [
    { do: 'tune', raft: { check_quorum: true }, network: { loss: 0.2 } },
    'turn on CheckQuorum, and lose 20% of the messages',
  ],
  [{ do: 'fault', kind: 'crash', target: 'leader', for_ms: 400 }, 'crash the leader for 400 ms'],
  [{ do: 'drop', message: 403 }, 'drop a message'],
])('%j is told in words', ([action, text]) => {
  expect(actionText(action)).toBe(text);
});

test('a message is named if the caller knows it', () => {
  const text = actionText({ do: 'drop', message: 403 }, 'RequestVote from S4 to S5');
  expect(text).toBe('drop the RequestVote from S4 to S5');
});
