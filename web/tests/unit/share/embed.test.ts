import { expect, test } from 'vitest';
import { parametersOf } from '../../../src/embed/parameters';
import { snippetOf } from '../../../src/share/link';

test('an embedded page has stage and transport unless its address names others', () => {
  expect(parametersOf('?embed')).toEqual({ panels: ['stage', 'transport'], theme: 'system', wrong: [] });
  expect(parametersOf('?embed=logs, stage&theme=dark')).toEqual({
    panels: ['stage', 'logs'],
    theme: 'dark',
    wrong: [],
  });
});

test('the toolbar and the sentence bring a stage along', () => {
  expect(parametersOf('?embed=sentence').panels).toEqual(['stage', 'sentence']);
  expect(parametersOf('?embed=toolbar,logs').panels).toEqual(['logs', 'toolbar']);
});

test('unknown values are reported with the allowed ones, and foreign parameters are ignored', () => {
  const { panels, theme, wrong } = parametersOf('?utm_source=x&embed=lgos,stage&theme=blue');
  expect([panels, theme]).toEqual([['stage'], 'system']);
  expect(wrong).toEqual([
    'embed: "lgos" is not a panel; choose from stage, transport, logs, diagram, history, events, inspector, client, toolbar, sentence',
    'theme: "blue" is not a theme; the themes are light and dark',
  ]);
});

test('the embed code stays one element, whatever the scenario’s title', () => {
  const html = snippetOf('https://example.org/raft/', '#1.ab-c_', 'A "<b>" & more');
  expect(html).toBe(
    '<iframe src="https://example.org/raft/?embed=stage,toolbar,sentence,transport#1.ab-c_" title="Raft Playground: A &quot;&lt;b&gt;&quot; &amp; more" width="100%" height="620" style="border: 1px solid #ccd" loading="lazy"></iframe>',
  );
});
