/** A student's answer to a "What if?" task, beside its worked solution. */
import type { WhatIfGame, WhatIfRun, WhatIfTask } from '../../engine/pkg/raft_playground';
import { submittedGame, VERDICT_LABELS, whatIfResponseIn } from '../../share/single-question';
import type { Result } from '../results';
import { code, labeled, numbered, paragraph, type Block } from './blocks';
import { answerOf, type Core, type Sources } from './sources';

/** A solution can take a search, so this finds it once for the whole class. */
export async function whatIfFeedback(task: WhatIfTask, { core, showsAnswers, textOfFile }: Sources) {
  const { question, change, verdict, needsRun } = answerOf(await core.call('whatIfTask', [task]));
  const { questions } = await core.call('whatIfGallery', []);
  const argument = questions.find(({ id }) => id === task.question)?.argument ?? '';

  const evidence = task.evidence ?? (needsRun && showsAnswers ? await findRun(core, change) : undefined);
  const solution = evidence && answerOf(await core.call('whatIfPlay', [evidence]));

  async function answerBlocks(result: Result | undefined): Promise<Block[]> {
    // Only a file that was graded is known to have a valid answer.
    const response = whatIfResponseIn(result?.parts.length ? await textOfFile(result.file) : undefined);
    const game = submittedGame(change, response);
    const replayed = game && (await core.call('whatIfPlay', [game]));
    const ownRun = replayed && 'answer' in replayed ? replayed.answer : null;

    const blocks = labeled('Your answer', response.verdict && `${VERDICT_LABELS[response.verdict]}.`);
    if (ownRun) blocks.push(...runBlocks(ownRun));
    if (!showsAnswers) return blocks;

    blocks.push(...labeled('Expected answer', `${VERDICT_LABELS[verdict]}. ${argument}`));
    if (solution && !ownRun?.loss) blocks.push(...runBlocks(solution));
    return blocks;
  }

  return { text: [...paragraph(question), ...code(change.trim().split('\n'))], answerBlocks };
}

async function findRun(core: Core, change: string): Promise<WhatIfGame | undefined> {
  answerOf(await core.call('beginWhatIf', [change, 1, 1]));
  for (;;) {
    const { answer } = await core.call('continueWhatIf', []);
    if (answer) return answer.game;
  }
}

function runBlocks({ start, steps, loss }: WhatIfRun): Block[] {
  const sentences = steps.map(({ caption, differences }) =>
    [caption, ...differences.map(({ text }) => text)].join(' '),
  );
  return [
    ...paragraph(`A run with ${start.replicas.length} replicas:`, 'quiet'),
    ...numbered(sentences),
    ...paragraph(loss?.text),
  ];
}
