import type { RunQuestion } from '../../core/pkg/raft_debugger.js';
import { whole } from '../../../cli/arguments';
import { command } from '../../../cli/command';
import { loadCore } from '../core';
import { flag, value } from '../../../cli/options';
import { print, printColored, Progress } from '../../../cli/output';
import { OPENERS } from '../protocols';
import { Failure, OK } from '../../../cli/status';
import { Terminal } from '../../../cli/terminal';
import { lastFailureNear } from './last-failure';
import type { OpenFailure } from './open-failure';
import { answerText } from './text';

const MAX_ROWS = 10_000;

const EDITED =
  'You have edited the code since. This answer and its line numbers are about the code that failed.';

export const show = command({
  name: 'show',
  summary: 'Ask your last failing run about a line, variable or time',
  usage: '[WHAT] [options]',
  description:
    'Replays the last failure that check, test or search reported for this folder, and shows what your code did in exactly that run. You do not have to add any prints. It works for Go, Python and JavaScript. Your code runs without a sandbox.',
  operands: {
    WHAT: 'a line (raft.go:277), a function, a variable, a step (@453) or a time (10.9s) (default: the time at which the run ends)',
  },
  options: {
    value: value('TEXT', 'follow this command or value through messages and variables'),
    replica: value('NAME', 'look only at this replica, such as 0'),
    from: value('TIME', 'ignore what happened before this time, such as 3s or 250ms'),
    to: value('TIME', 'ignore what happened after this time'),
    limit: value('N', 'show up to N rows instead of one screen'),
    folder: value('PATH', "ask about this folder's last failure (default: the current folder)"),
    json: flag('print the answer as one JSON object'),
  },
  examples: [
    ['See how often a line ran, or what kept it from running', 'show raft.go:277'],
    ["List a variable's writes on one replica", 'show commitIndex --replica 0 --from 3s'],
    ['Walk through one step', 'show "@453"'],
    ['Follow a command', 'show --value 101'],
  ],
  exitStatus: '0 if the question was answered, 2 if it is wrong or there is no failure to replay.',
  async run({ values: { json: isJson = false, folder = '.', limit, ...filters }, positionals }) {
    const progress = new Progress();
    try {
      // Reports write a time with a space before its unit.
      const isTime = positionals.length === 2 && /^m?s$/.test(positionals[1]!);
      if (positionals.length > 1 && !isTime) throw new Failure('show takes one question at a time');

      const question = { ...filters } as RunQuestion;
      if (positionals.length > 0) question.what = positionals.join('');
      if (limit !== undefined) question.limit = whole('limit', limit, 1, MAX_ROWS);

      const stored = lastFailureNear(folder);
      const open = stored && OPENERS.get(stored.kind);
      if (!open)
        throw new Failure('There is no failure to ask about in this folder. Run check or test first.');

      await loadCore();
      progress.write('Replaying the run');
      await open(stored as never, (failure) => printAnswer(failure, question, { isJson, folder }));
      return OK;
    } catch (thrown) {
      if (isJson && thrown instanceof Failure) await print(`${JSON.stringify({ error: thrown.message })}\n`);
      throw thrown;
    } finally {
      progress.clear();
    }
  },
});

async function printAnswer(
  failure: OpenFailure,
  question: RunQuestion,
  { isJson, folder }: { isJson: boolean; folder: string },
): Promise<void> {
  const { title, isEdited, pathOf } = failure;
  const answer = await failure.ask(question);
  if ('error' in answer) throw new Failure(isEdited ? `${answer.error}\n${EDITED}` : answer.error);

  if (folder !== '.') for (const next of answer.next) next.arguments.push('--folder', folder);
  if (isJson) return print(`${JSON.stringify({ failure: title, isEdited, ...answer })}\n`);

  const terminal = new Terminal();
  await printColored(
    terminal.paragraph(`The failing run: ${title}`, { colour: 'dim' }) +
      (isEdited ? terminal.paragraph(EDITED, { colour: 'yellow' }) : '') +
      answerText(answer, { terminal, pathOf, isVerbose: false }),
  );
}
