import { expect, test } from 'vitest';
import { STEPS } from '../../../src/grading/steps';
import { starterOf } from '../../grading/step-code';
import { starter } from '../../runtimes/starters';
import { linesOf, writtenLines } from '../../teach/written';

const mainOf = ({ main, files }: { main: string; files: Record<string, string> }): string => files[main]!;

test.for([
  ['javascript', 'onRequestVote(msg) {', 'startElection() {', 'const mine = 1;'],
  [
    'python',
    'def on_request_vote(self, msg: Message) -> None:',
    'def start_election(self) -> None:',
    'MINE = 1',
  ],
] as const)('in %s, a submission opens at what the student wrote', ([language, own, other, added]) => {
  const given = mainOf(starterOf(STEPS[0]!, language, () => undefined));
  const solved = mainOf(starter(language, 'complete'));
  const shown = (code: string, marked: number[] = []) =>
    writtenLines(code, given, language, marked).map((line) => linesOf(code)[line - 1]!.trim());

  expect(shown(solved)[0]).toBe(own);
  expect(shown(solved).length).toBeLessThan(25);
  expect(shown(solved.replaceAll('\n', '\r\n')), 'Windows line ends').toEqual(shown(solved));
  expect(shown(given)[0], 'nothing written').toBe(own);
  expect(shown(`${added}\n${solved}`), 'code outside methods').toEqual([added, ...shown(solved)]);

  const inOther = linesOf(solved).findIndex((line) => line.trim() === other) + 2;
  expect(shown(solved)).not.toContain(other);
  expect(shown(solved, [inOther]), 'a failure in a given method').toContain(other);
});
