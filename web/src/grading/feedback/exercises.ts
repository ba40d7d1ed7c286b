/** The feedback on an exercise, bundled or the teacher's own: its text, the student's answer, and the right ones. */
import type { OpenExercise } from '../../engine/protocol/exercise-protocol';
import { ruleSentence } from '../../engine/words/rule-sentences';
import { splitAtLogs } from '../../share/text-blocks';
import { answerIn } from '../answer';
import { indexBy } from '../class/names/index-by';
import { explanationsIn, GOAL_ID, type Explanation, type Explanations } from '../explanations';
import type { Result } from '../results';
import { code, labeledList, markdown, numbered, paragraph, type Block } from './blocks';
import { answersAlone } from './questions';
import { logsBlocks } from './sets';
import { answerOf, inquire, type Core, type Sources } from './sources';

/** `exercise` is its text or its ID. Throws if the salt does not open the answer keys. */
export async function exerciseFeedback(exercise: string, opened: OpenExercise, sources: Sources) {
  const current = await versionOf(exercise, opened, sources);
  const hints = opened.hints.map((hint, nth) => `${nth + 1}. ${hint}`).join('\n');

  async function answerBlocks(result: Result | undefined): Promise<Block[]> {
    const blocks: Block[] = [];
    if (result && !result.items) {
      const submission = await sources.textOfFile(result.file);
      const exerciseFile = JSON.stringify({ ...opened.predict, asks: opened.questions?.list });
      const { lines } = answerIn(submission, exerciseFile);
      blocks.push(...labeledList('Your answer', code(lines.map(([label, value]) => `${label}: ${value}`))));
      if (sources.showsAnswers)
        blocks.push(
          ...labeledList('Right answers', numbered(await ownAnswersOf(result, submission, sources))),
        );
    }

    if (!result?.items) blocks.push(...answersAlone(current.explanations));
    if (sources.showsAnswers && result?.verdict !== 'solved')
      blocks.push(...labeledList('How to solve it', markdown(hints)));
    return blocks;
  }

  const earlier = new Map<number, Version>();

  async function versionAt(position: number | undefined): Promise<Version> {
    if (position === undefined) return current;

    if (!earlier.has(position)) {
      const text = sources.earlier[position]!;
      const old = answerOf(await inquire(sources.core, { ask: 'open', exercise: text }));
      earlier.set(position, await versionOf(text, old, sources));
    }
    return earlier.get(position)!;
  }

  async function asAnswered(result: Result | undefined) {
    if (!result?.items) return current;

    const versions: Version[] = [];
    const explanations = new Map<string, Explanation>();
    for (const item of result.items) {
      const version = await versionAt(item.earlier);
      versions.push(version);
      explanations.set(item.id, version.explanations.get(item.id) ?? {});
    }
    return { text: textsOf(versions), explanations };
  }

  return { asAnswered, answerBlocks };
}

interface Version {
  markdown: string;
  text: Block[];
  explanations: Explanations;
}

async function versionOf(exercise: string, opened: OpenExercise, sources: Sources): Promise<Version> {
  const explanations = await explanationsOf(exercise, opened, sources);
  return { markdown: opened.text, text: await textBlocks(opened.text, sources.core), explanations };
}

/** Takes a version for each question. They may have different texts, which hold their logs. */
function textsOf(versions: readonly Version[]): Block[] {
  const byText = indexBy([...versions.keys()], (nth) => [versions[nth]!.markdown]);

  return [...byText.values()].flatMap((questions) => {
    const numbers = questions.map((nth) => nth + 1).join(', ');
    const label = `For ${questions.length === 1 ? 'question' : 'questions'} ${numbers}:`;
    const { text } = versions[questions[0]!]!;
    return byText.size > 1 && text.length > 0 ? [...paragraph(label, 'quiet'), ...text] : text;
  });
}

async function textBlocks(text: string, core: Core): Promise<Block[]> {
  const blocks: Block[] = [];
  for (const [nth, part] of splitAtLogs(text).entries()) {
    if (nth % 2 === 0) {
      blocks.push(...markdown(part));
    } else {
      const read = await core.call('readPuzzle', [part]);
      blocks.push(...('answer' in read ? logsBlocks(read.answer) : code(part.split('\n'))));
    }
  }
  return blocks;
}

async function explanationsOf(
  exercise: string,
  { title, questions }: OpenExercise,
  sources: Sources,
): Promise<Explanations> {
  if (!sources.showsAnswers || !questions) return new Map();

  const keys = answerOf(await inquire(sources.core, { ask: 'unseal', exercise, salts: [...sources.salts] }));
  if (keys === null) throw new Error(`the answers to “${title}” need its salt`);

  const explanations = explanationsIn(keys, questions);
  const goal = explanations.get(GOAL_ID);
  if (goal?.steps) goal.link = await sources.practiceLink?.(exercise, title, keys);
  return explanations;
}

/** In a prediction and a bug hunt, each student has another right answer. Empty for other kinds. */
async function ownAnswersOf(
  { kind, studentName, generated_for, exercise: id, parts }: Result,
  submission: string,
  sources: Sources,
): Promise<string[]> {
  if ((kind !== 'predict' && kind !== 'bug') || parts.length === 0) return [];

  const key = sources.keyFor(id);
  const text = sources.textOfTask(id);
  if (kind === 'predict') {
    // With the key instead of the salt, the grader reveals the answers, as it does on the student's page.
    const judged = answerOf(
      await inquire(sources.core, { ask: 'judge', submission, key, own: text ? [text] : [] }),
    );
    return judged.parts.flatMap(({ says, measured }) => (measured ? `${says} ${measured}` : []));
  }

  const opened = answerOf(
    await inquire(sources.core, {
      ask: 'open',
      exercise: text ?? id,
      key,
      studentName: generated_for ?? studentName,
    }),
  );
  const { rules_off = [] } = JSON.parse(opened.scenario) as { rules_off?: string[] };
  return rules_off.map((rule) => `Your Raft lacked this rule: ${ruleSentence({ rule })}.`);
}
