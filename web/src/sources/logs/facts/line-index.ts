/** Finds the lines of a kind by time and writer, and quotes them. */
import { grouped, indexAt, type Cluster, type Fact, type Kind } from './facts';

export interface LineIndex {
  cluster: Cluster;
  /** The lines of a kind between two times. */
  lines(kind: Kind, from?: number, to?: number): Fact[];
  /** A member's first line of a kind from a time on. */
  first(kind: Kind, member: string, from: number): Fact | undefined;
  /** A member's last line of a kind before a time. */
  last(kind: Kind, member: string, before: number): Fact | undefined;
}

export function indexOf(cluster: Cluster): LineIndex {
  const kinds = grouped(cluster.facts, ({ kind }) => kind);
  const writers = new Map([...kinds].map(([kind, facts]) => [kind, grouped(facts, ({ self }) => self)]));
  const own = (kind: Kind, member: string) => writers.get(kind)?.get(member) ?? [];
  return {
    cluster,
    lines(kind, from = -Infinity, to = Infinity) {
      const facts = kinds.get(kind) ?? [];
      return facts.slice(indexAt(facts, from), indexAt(facts, to + 0.001));
    },
    first: (kind, member, from) => own(kind, member)[indexAt(own(kind, member), from)],
    last: (kind, member, before) => own(kind, member)[indexAt(own(kind, member), before) - 1],
  };
}

export type Quote = Pick<Fact, 'at' | 'file' | 'line' | 'text'> & { member: string };

export function quoted(facts: readonly (Fact | undefined)[]): Quote[] {
  const lines = new Map(
    facts.filter((fact) => fact !== undefined).map((fact) => [fact.self + fact.text, fact]),
  );
  return [...lines.values()]
    .sort((a, b) => a.at - b.at)
    .map(({ at, self, file, line, text }) => ({ at, member: self, file, line, text }));
}
