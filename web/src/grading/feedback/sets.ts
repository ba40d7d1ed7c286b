/** The feedback on a set of puzzles or cases. The core generates them again, along with their solutions. */
import type {
  ForWhom,
  GeneratedPuzzle,
  Puzzle,
  PuzzleAnswer,
  ReplicaAnswer,
} from '../../engine/pkg/raft_playground';
import { kindOfSet } from '../../share/generated-set';
import { captionOf, namesOf } from '../../share/puzzle-words';
import type { Cell, GradedFile } from '../class/class-table/class-table';
import { labeled, numbered, paragraph, type Block } from './blocks';
import { missedCases } from './cases';
import { answerOf, inquire, type Sources } from './sources';

const BY_KIND = { puzzle: puzzlesFeedback, replica: casesFeedback };

export const setFeedback = (cell: Cell, sources: Sources): Promise<Block[]> =>
  BY_KIND[kindOfSet(cell.result.exercise).name](cell, sources);

/** Each puzzle or case from the file whose answer counted. Those files were graded, so their answers are valid. */
async function countedParts<Part>(
  cell: Cell,
  sources: Sources,
  partsOf: (whom: ForWhom, answers: unknown[]) => Promise<Part[]>,
): Promise<Part[]> {
  const byFile = new Map<GradedFile, Part[]>();
  for (const row of new Set(cell.sources)) {
    const { exercise: id, file } = row;
    const studentName = row.generated_for ?? row.studentName;
    const whom = { exercise: sources.textOfTask(id) ?? id, key: sources.keyFor(id), studentName };
    const { answers } = JSON.parse(await sources.textOfFile(file)) as { answers?: unknown[] };
    byFile.set(row, await partsOf(whom, answers ?? []));
  }
  return cell.sources.map((row, nth) => byFile.get(row)![nth]!);
}

async function casesFeedback(cell: Cell, sources: Sources): Promise<Block[]> {
  const reviews = await countedParts(cell, sources, async (whom, given) => {
    const answers = given as (ReplicaAnswer | null)[];
    return answerOf(await inquire(sources.core, { ask: 'review_cases', ...whom, answers }));
  });
  return missedCases(reviews, sources.showsAnswers);
}

async function puzzlesFeedback(cell: Cell, sources: Sources): Promise<Block[]> {
  const puzzles = await countedParts(cell, sources, async (whom, answers) => {
    const all = answerOf(await inquire(sources.core, { ask: 'puzzles', ...whom }));
    return all.map((generated, nth) => ({
      generated,
      answer: (answers[nth] ?? null) as PuzzleAnswer | null,
    }));
  });

  return puzzles.map(({ generated, answer }, nth) => {
    const { puzzle, prompt, solution, answer_text } = generated;
    const blocks = [
      ...paragraph(prompt),
      ...logsBlocks(puzzle),
      ...labeled('Your answer', inWords(generated, answer)),
    ];
    if (sources.showsAnswers)
      blocks.push(...labeled('Right answer', answer_text), ...numbered(solution.map(({ text }) => text)));

    const { met, measured } = cell.result.parts[nth]!;
    return {
      kind: 'part',
      heading: `Puzzle ${nth + 1}`,
      outcome: measured,
      tone: met ? 'met' : 'unmet',
      blocks,
    };
  });
}

export const logsBlocks = (puzzle: Puzzle): Block[] => [
  { kind: 'logs', puzzle },
  ...paragraph(captionOf(puzzle), 'quiet'),
];

function inWords({ puzzle, choices }: GeneratedPuzzle, answer: PuzzleAnswer | null): string {
  if (answer === null) return 'None.';
  if (answer.question === 'safe') return `Index ${answer.index}.`;
  if (answer.question === 'winners') return `${namesOf(puzzle, answer.winners) || 'No replica'}.`;
  if (answer.possible) return 'Yes.';
  return `No. ${choices.find(({ reason }) => reason === answer.reason)?.text ?? ''}`;
}
