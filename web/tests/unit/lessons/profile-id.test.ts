/** A submission's profile ID tells a second upload from a namesake's. */
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { profileIdIn } from '../../../src/share/profile-id';
import { STOPPING_RUN, StudentBrowser, textsIn, type Tab } from '../student-browser';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

async function submit(tab: Tab): Promise<Uint8Array> {
  tab.enterName('Wei Zhang');
  await tab.enter('stop-the-cluster');
  await tab.perform(STOPPING_RUN);
  await tab.pressCheck();
  return (await tab.save())!;
}

const idIn = (zip: Uint8Array | null): string | undefined => profileIdIn(textsIn(zip!)[0]!);

test('the ID outlasts a reload, differs between browsers, and follows a continued submission', async () => {
  const laptop = new StudentBrowser({});
  const tab = await laptop.open();
  const first = await submit(tab);
  const second = await (await laptop.reload(tab)).save();
  expect(idIn(first)).toMatch(/^[0-9a-f]{16}$/);
  expect(idIn(second)).toBe(idIn(first));

  const library = await new StudentBrowser({}).open();
  const namesake = await submit(library);
  expect(idIn(namesake)).not.toBe(idIn(first));

  await library.drop(first);
  const continued = await library.save();
  expect(idIn(continued)).toBe(idIn(first));
});

test('a namesake’s submission raises one question, and then stays apart', async () => {
  const files = textsIn(await submit(await new StudentBrowser({}).open())).map((text) => ({ text }));
  const library = await new StudentBrowser({}).open();
  const own = idIn(await submit(library));

  await library.continueFrom(files);
  await library.authorQuestion.value!.reply(false);
  expect(library.studentsNamed('Wei Zhang')).toHaveLength(2);

  library.continueAs('first');
  const again = await library.save();
  expect(idIn(again)).toBe(own);

  await library.continueFrom(files);
  expect([library.authorQuestion.value, library.studentsNamed('Wei Zhang').length]).toEqual([null, 2]);
});
