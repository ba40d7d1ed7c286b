/** A link that opens a Raft figure's run in the playground, with the figure's captions as its tour. */
import type { Instance } from '../engine/core/core';
import { fragmentOf } from '../share/link';
import { stepsOf, type Figure, type RaftSource } from './figures/figure';
import { scenarioOf, scheduleOf } from './figures/take';
import type { Variant } from './runs/film';
import { positionAt } from './runs/record-raft';
import { captionOf, type FigureText } from './words';

/** Captions are HTML with only inline markup. */
const plain = (html: string): string =>
  html.replace(/<[^>]*>/g, '').replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));

export async function playgroundLink(
  instance: Instance,
  figure: Figure & { source: RaftSource },
  words: FigureText,
  variant: Variant,
): Promise<string> {
  const { stops } = scheduleOf(figure, variant);
  const ids = ['start', ...stepsOf(figure, variant).map(({ id }) => id)];
  const captions = ids.map((id, nth) => ({ at_ms: stops[nth], text: plain(captionOf(words, id, variant)) }));
  const text = JSON.stringify({
    title: words.title,
    ...scenarioOf(figure, figure.source, variant),
    captions,
  });
  const { seed, moment } = positionAt(instance, text, stops[0]!);
  const run = { scenario: { text, name: words.title }, seed, actions: [], moment, view: {} };
  return `index.html${await fragmentOf(run)}`;
}
