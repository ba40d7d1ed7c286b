/** The facts of one program on one host in one file, without the middle of long repeats. */
import type { Dialect, Fact, Kind } from './facts';

/**
 * A sick cluster repeats its warnings and failed elections for days. Between two turning points of a member, only this
 * many of each kind are kept at each end.
 */
const limitOf = (kind: Kind): number => (PLENTIFUL.has(kind) ? 10 : 100);
const PLENTIFUL = new Set<Kind>([
  'slow-read',
  'slow-write',
  'times-out',
  'stranger',
  'lags',
  'suspects',
  'absent-server',
  'request-fails',
]);
const TURNING_POINTS = new Set<Kind>(['leader', 'follows', 'lost', 'starts', 'stops', 'no-quorum']);

export class Stream {
  facts: Fact[] = [];
  /** Whether any of its lines is not a client's. */
  isOfServer = false;
  readonly file: string;
  readonly label: string;
  readonly dialect: Dialect;
  /** The name under which journalctl or syslog lists its first line. */
  readonly program: string | undefined;
  readonly #repeats = new Map<Kind, { count: number; last: Fact[] }>();

  constructor(file: string, label: string, dialect: Dialect, program?: string) {
    this.file = file;
    this.label = label;
    this.dialect = dialect;
    this.program = program;
  }

  /** Returns false if the fact took the place of an earlier one. */
  add(fact: Fact): boolean {
    if (TURNING_POINTS.has(fact.kind)) this.flush();
    let repeats = this.#repeats.get(fact.kind);
    if (!repeats) this.#repeats.set(fact.kind, (repeats = { count: 0, last: [] }));
    const limit = limitOf(fact.kind);
    if (repeats.count < limit) this.facts.push(fact);
    else repeats.last[repeats.count % limit] = fact;
    return ++repeats.count <= 2 * limit;
  }

  flush(): void {
    for (const { count, last } of this.#repeats.values()) {
      if (last.length === 0) continue;
      if (count > 2 * last.length) last[count % last.length]!.followsRepeats = true;
      this.facts.push(...last);
    }
    this.#repeats.clear();
  }
}
