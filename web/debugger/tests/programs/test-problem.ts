import type { Problem } from '../../cli/go-test/results';

/** The problem of a run of our own testers. A run that has printed no message is a hang. */
export function problemWith(message: string | undefined, hang: string): Pick<Problem, 'kind' | 'message'> {
  if (message === undefined) return { kind: 'hang', message: hang };
  return { kind: message.startsWith('panic: ') ? 'panic' : 'failure', message };
}
