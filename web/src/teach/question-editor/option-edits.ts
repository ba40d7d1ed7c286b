/** A submission names the options that it ticks by ID, so retyping an option could change what a student has answered. */
import { newOption, type Choice, type Task } from '../own-task/task';
import type { StoredQuestion } from '../own-task/task-file';

type Options = Choice['options'];

/** The questions of a valid exercise, by their IDs. */
function questionsIn(exercise: string): Map<string, StoredQuestion> {
  const { asks = [] } = JSON.parse(exercise) as { asks?: StoredQuestion[] };
  return new Map(asks.map((question) => [question.id, question]));
}

/** Gives a text that has moved to another row the ID that it had in the earlier exercise. */
export function withEarlierOptionIds(task: Task, exercise: string): Task {
  const earlier = questionsIn(exercise);
  const items = task.items.map((item) =>
    item.kind === 'choice' ? withIdsOf(item, earlier.get(item.id)?.choices ?? []) : item,
  );
  return { ...task, items };
}

function withIdsOf(choice: Choice, earlier: Options): Choice {
  const known = choice.options.map(({ says }) => earlier.find((one) => one.says.trim() === says.trim())?.id);
  const options = choice.options.map(({ id, says }, nth) => ({
    id: known[nth] ?? (known.includes(id) ? newOption().id : id),
    says,
  }));

  const right = choice.right.map((id) => options[choice.options.findIndex((one) => one.id === id)]!.id);
  return { ...choice, options, right };
}

/** Only the teacher knows whether a new text corrects a typo or is another answer. */
export function rewordingWarning(shared: string, edited: string): string | null {
  const earlier = questionsIn(shared);
  const sentences = [];

  for (const [question, { choices = [], version }] of questionsIn(edited)) {
    // Ticks for another version do not count by themselves.
    if (earlier.get(question)?.version !== version) continue;

    for (const { id, says } of choices) {
      const before = earlier.get(question)?.choices?.find((one) => one.id === id);
      if (before && before.says.trim() !== says.trim())
        sentences.push(`A student’s tick for “${before.says}” now counts as “${says}”.`);
    }
  }
  if (sentences.length === 0) return null;

  return `${sentences.join(' ')} If that is a different answer, add it as a new option, and remove the old one.`;
}
