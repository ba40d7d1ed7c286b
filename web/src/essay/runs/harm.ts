/** The ways in which a run can let its clients down. Each function looks at a film and returns who shows the harm. */
import { lastRequestOf, type Film, type FilmMoment } from './film';

export type Harm = keyof typeof HARMS;

const endOf = (film: Film): FilmMoment => film.moments.at(-1)!;

export const HARMS = {
  /** Clients whose last request did not succeed. */
  unanswered(film: Film): string[] {
    const failed = (client: string) => (lastRequestOf(endOf(film), client)?.status ?? 'ok') !== 'ok';
    return film.clients.filter(failed);
  },

  /** Replicas that have applied equally many commands as another, and have a different value. */
  diverged(film: Film): string[] {
    const running = endOf(film).replicas.filter(({ up }) => up);
    return running
      .filter((one) => running.some((other) => other.applied === one.applied && other.x !== one.x))
      .map(({ name }) => name);
  },

  /** A client whose get missed the last put that was confirmed before it, and the stores with that old value. */
  outdated(film: Film): string[] {
    const { requests, replicas } = endOf(film);
    const get = requests.findLast(({ op, status }) => op === 'get' && status === 'ok');
    if (!get) return [];
    const put = requests.findLast(
      ({ op, status, answered }) => op === 'put' && status === 'ok' && answered! <= get.asked,
    );
    if (!put || put.value === get.value) return [];
    const stores = replicas.filter(({ up, x }) => up && x === get.value);
    return [get.client, ...stores.map(({ name }) => name)];
  },

  /** Replicas whose store went back to an earlier value, although only one request wrote that value. */
  repeated(film: Film): string[] {
    const { requests, replicas } = endOf(film);
    const repeats = replicas.filter(({ x }, i) => {
      const values = film.moments.map((moment) => moment.replicas[i]!.x);
      const timesSet = values.filter((value, nth) => value === x && values[nth - 1] !== x).length;
      return timesSet > requests.filter(({ op, value }) => op === 'put' && value === x).length;
    });
    return repeats.map(({ name }) => name);
  },
};
