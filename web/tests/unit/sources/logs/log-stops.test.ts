/** An answer never drops a line in which a server says that it was told to stop. */
import { expect, test } from 'vitest';
import { showsFailure } from '../../../../src/sources/logs/answer/why';
import { answer, consul, journal, trio, zap } from '../../log-lines';
import { open } from '../../log-samples';

const ELECTED = consul('09:10:00 entering leader state: leader="Node at 192.0.2.11:8300 [Leader]"');
const agent = (message: string) => `2025-02-03T09:30:00.000Z [INFO]  agent: ${message}`;

test.each([
  agent('Caught: signal=terminated'),
  agent('Caught signal:  interrupt'),
  agent('Graceful shutdown disabled. Exiting'),
  '{"@level":"info","@message":"Caught","@module":"agent","@timestamp":"2025-02-03T09:30:00.000000Z","signal":15}',
])('a leader was told to stop: %s', async (line) => {
  const { report, text } = await answer(ELECTED, line);
  expect(report.end.headline).toMatch(/was told to stop while it was the leader\.$/);
  expect(text).toContain('began to stop at 09:30:00');
  expect(showsFailure(report)).toBe(true);
});

test.each(['==> Caught signal: terminated', '==> Vault shutdown triggered'])(
  '%s gets no invented time',
  async (line) => {
    const { text } = await answer(ELECTED, line);
    expect(text).toContain('was told to stop');
    expect(text).toContain('began to stop.');
  },
);

test.each([
  agent('Caught: signal=hangup'),
  agent('Caught: signal="broken pipe"'),
  journal('backup')('09:30:00 Caught signal: terminated'),
])('the server does not stop at %s', async (line) => {
  expect((await answer(ELECTED, line)).text).not.toMatch(/to stop|shut down/);
});

const STOP = 'received signal; shutting down';

test('an excerpt mentions earlier stops too', async () => {
  const { text } = await answer(
    zap(`08:00:00 ${STOP}`, '08:05:00 a1 became follower at term 2', `09:00:00 ${STOP}`),
  );
  expect(text).toContain('began to shut down at 08:00:00');
  expect(text).toContain('began to stop at 09:00:00');
});

test('a verdict mentions a follower that was stopped and came back', async () => {
  const follows = (time: string, id: string) => `${time} raft.node: ${id} elected leader a1 at term 2`;
  const { report } = await open(
    trio({
      a1: ['07:00:01 a1 became leader at term 2', follows('07:00:01', 'a1')],
      b2: [follows('07:00:01', 'b2')],
      c3: [
        follows('07:00:01', 'c3'),
        `08:00:00 ${STOP}`,
        '08:05:00 c3 became follower at term 2',
        follows('08:05:01', 'c3'),
      ],
    }),
  );
  expect(report.end.state).toBe('leader');
  expect(report.end.details.join(' ')).toContain('began to shut down at 08:00:00');
});
