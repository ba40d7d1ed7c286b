import { expect, test } from 'vitest';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { ruleSentence } from '../../../src/engine/words/rule-sentences';
import { realPage } from '../real-page';

test('every rule of the core has a sentence of its own', async () => {
  const { rules } = (await realPage()).run.settings.value!;
  const sentences = new Set(
    rules.map(({ name }) => ruleSentence({ rule: name })).filter((text) => text.includes(' ')),
  );
  expect(sentences.size).toBe(rules.length);
  expect(ruleSentence({ rule: 'VoteOncePerTerm', section: '§5.2', subject: 'S4' })).toBe(
    'S4 may vote only once per term (§5.2)',
  );
});

test('a tile shows what it holds on the branch on screen', async () => {
  const { run, moment } = await realPage();
  await run.ask({ type: 'watch', watch: { trays: { first: 1, count: 2 } } });
  for (const value of ['red', 'ultramarine']) {
    await moment.goTo(300_000);
    await run.act({ do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'color', value });
    await moment.goTo(500_000);
    const { tiles } = sceneOf(run.frame.value!, String).replicas[4]!.log!;
    expect(tiles.map((tile) => tile?.command)).toEqual(['no-op', `color=${value}`]);
    await moment.undo();
  }
});
