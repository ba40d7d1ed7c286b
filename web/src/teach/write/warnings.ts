/** Ways in which a valid exercise may mean something else than its author intends. */
import type { OpenExercise } from '../../engine/protocol/exercise-protocol';
import { inquire } from '../../lessons/exercise/examiner';
import { ms } from '../../ui/format';

const OTHER_SEED =
  'Each student gets another seed, so their leader and their times will differ from yours. Name neither in your text. To ask about exactly your run, choose “On the stage”.';

const HIDDEN_SEEDS =
  'Settings are graded on other seeds, so another replica may lead when your actions happen.';

const OTHER_RULE =
  'All students get your seed, but the missing rule depends on the student, so their runs may differ from yours.';

export async function warningsAbout(exercise: string, { kind }: OpenExercise): Promise<string[]> {
  if (kind === 'predict') return [OTHER_SEED];
  if (kind === 'tune') return [HIDDEN_SEEDS];

  const reply = await inquire({ ask: 'holds_by_itself', exercise });
  const atMs = reply && 'answer' in reply ? reply.answer : null;

  const warnings = kind === 'bug' ? [OTHER_RULE] : [];
  if (atMs !== null)
    warnings.push(`The goal holds by itself at ${ms(atMs * 1000)} ms, so students need to do nothing.`);
  return warnings;
}
