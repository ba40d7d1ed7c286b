import { tierOf, type FigureTally, type Tally } from '../../../src/grading/tally';

/** The latency of one hop in the CS 3700 tests' network model, in s. */
const HOP = 0.0001;
/** The grader's default share of gets. */
const MIX = 0.8;

/** The fields of a test file that determine the workload. */
interface Work {
  replicas: number;
  requests: number;
  mix?: number;
  drops?: number;
}

/**
 * Explains each figure that missed "bonus" on more than 5% of the seeds: why it is impossible, or what is lacking.
 */
export function whyBelowBonus(tally: Tally, text: string): string {
  const work = JSON.parse(text) as Work;
  const enough = Math.ceil(tally.seeds * 0.95);
  const below = tally.figures.filter(
    (figure) => figure.bounds !== null && tierOf(figure, enough) !== 'bonus',
  );
  const names = new Map<string, string[]>();
  for (const figure of below) {
    const reason = `${why(figure, work)}${often(figure, tally.seeds)}`;
    names.set(reason, [...(names.get(reason) ?? []), figure.name]);
  }
  return [...names].map(([reason, figures]) => `${figures.join(', ')}: ${reason}`).join('; ');
}

function why({ name, bounds }: FigureTally, work: Work): string {
  const [bonus] = bounds!;
  if (bonus === 0) return 'nothing is below 0';
  switch (name) {
    case 'median_latency':
      return whyLatency(bonus, work);
    case 'total_msgs':
      return whyMessages(bonus, work);
    case 'failures':
      return 'a request fails or is never answered';
    case 'duplicates':
      return 'an answer arrives twice';
  }
}

/** Notes how many seeds earned bonus, if any did. */
const often = ({ tiers }: FigureTally, seeds: number): string =>
  tiers.bonus > 0 ? ` (bonus on ${tiers.bonus} of ${seeds})` : '';

/** A get by lease takes two hops, and a put two more, to a follower and back. */
function whyLatency(bonus: number, { mix = MIX }: Work): string {
  const hops = mix > 0.5 ? 2 : 4;
  const min = Number((hops * HOP).toPrecision(6));
  const what = mix > 0.5 ? 'a get' : 'a put, as most requests are,';
  return min >= bonus ? `${what} takes ${hops} hops of ${HOP} s` : `${min} s on a network without drops`;
}

/**
 * Puts that queue up while there is no leader share their messages; every other put needs an entry and a reply for
 * half of the followers. With drops, an entry is resent until one of its replies arrives, and each entry that
 * arrives gets a reply.
 */
function whyMessages(bonus: number, { replicas, requests, mix = MIX, drops = 0 }: Work): string {
  const puts = Math.round(requests * (1 - mix));
  const followers = Math.floor(replicas / 2);
  const arrives = 1 - drops;
  const each = 1 / (arrives * arrives) + 1 / arrives;
  const min = Math.round(puts * followers * each);
  const sum = `one by one, ${puts} puts × ${followers} followers × ${Number(each.toFixed(2))} messages = ${min}`;
  return min >= bonus ? sum : `${sum}, plus heartbeats and elections`;
}
