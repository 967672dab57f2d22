import { EDGE, type EdgeKind, Graph } from '../graph/graph.ts';
import type { Observations } from './observations.ts';
import { NONE } from './versions.ts';

/** The order that a level demands besides what reads and writes say. */
export interface Rules {
  /** True when a client's operations keep their order. */
  readonly session: boolean;
  /**
   * The operations that respect real time: those that had returned come before those that were called later. With `updates`, a
   * snapshot may still be stale.
   */
  readonly realtime: 'none' | 'updates' | 'all';
  /**
   * True when an operation reads at one moment and writes at a later one. Of two operations that write the same key,
   * one does both before the other begins.
   */
  readonly snapshot: boolean;
}

/** A register's versions with one known writer each. */
export interface RegisterVersions {
  readonly key: number;
  readonly versions: readonly number[];
}

/**
 * The order that reads, writes and rules impose on operations, as far as it is known: Adya's direct serialization graph.
 *
 * An operation is the node of its place; under snapshot rules it begins at node `2 * place` and commits at
 * `2 * place + 1`, so that a cycle in this graph is one in which no two anti-dependencies follow each other.
 *
 * @see Adya, Liskov & O'Neil 2000, "Generalized isolation level definitions"
 * @see Cerone & Gotsman 2016, "Analysing snapshot isolation"
 */
export class DependencyGraph {
  readonly graph: Graph;
  readonly observed: Observations;
  readonly rules: Rules;
  /** For each version, the operations that read it. */
  readonly readersOf: readonly (readonly number[])[];

  constructor(observed: Observations, rules: Rules) {
    const { history } = observed;
    this.observed = observed;
    this.rules = rules;
    this.graph = new Graph(rules.snapshot ? 2 * history.length : history.length);
    this.readersOf = readersOf(observed);
  }

  /** Registers with several versions of which each has one known writer, and these versions. */
  registers(): RegisterVersions[] {
    const { versions, isEffective } = this.observed;
    const result = versions.keys.map((_, key) => ({ key, versions: [] as number[] }));
    for (let version = versions.keys.length; version < versions.keyOf.length; version++) {
      const writer = versions.writerOf[version]!;
      const key = versions.keyOf[version]!;
      if (writer >= 0 && isEffective[writer] && !versions.isList[key]) result[key]!.versions.push(version);
    }
    return result.filter(({ versions: made }) => made.length > 1);
  }

  begin(place: number): number {
    return this.rules.snapshot ? 2 * place : place;
  }

  commit(place: number): number {
    return this.rules.snapshot ? 2 * place + 1 : place;
  }

  /** The operation that a node stands for, or undefined for one in between. */
  placeOf(node: number): number | undefined {
    const place = this.rules.snapshot ? node >> 1 : node;
    return place < this.observed.history.length ? place : undefined;
  }

  /** Adds that `before` is over when `after` begins. */
  addDependency(before: number, after: number, kind: EdgeKind, first = NONE, second = NONE): void {
    if (before < 0 || after < 0 || before === after) return;
    this.graph.addEdge(this.commit(before), this.begin(after), kind, first, second);
  }

  /** Adds that `reader` read a version that `writer` replaced, directly or in steps. */
  addAntiDependency(
    reader: number,
    writer: number,
    version: number,
    replacement: number,
    kind: EdgeKind = EDGE.rw,
  ): void {
    if (writer < 0 || reader === writer) return;
    this.graph.addEdge(this.begin(reader), this.commit(writer), kind, version, replacement);
  }
}

function readersOf({ versions, reads }: Observations): number[][] {
  const readers = versions.keyOf.map((): number[] => []);
  for (const [place, seen] of reads.entries()) for (const version of seen) readers[version]!.push(place);
  return readers;
}
