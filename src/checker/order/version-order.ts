import { known } from '../../base/assert.ts';
import { components, EDGE, Graph, PathFinder } from '../graph/graph.ts';
import { describeValue, inCallOrder, labels } from '../history.ts';
import { type Illegal, illegal } from '../verdict.ts';
import type { Observations } from './observations.ts';
import { AMBIGUOUS, NONE } from './versions.ts';

/**
 * A graph of versions: a path leads from a version of a key to one that is not older.
 *
 * Each event that a client remembers adds a *past*: a node behind the event's version and behind the past before. So a
 * later event follows all earlier ones with a single edge.
 */
export class VersionOrder {
  readonly #observed: Observations;
  readonly #graph: Graph;
  /** For each node, its version; {@link NONE} for a past. */
  readonly #versionAt: number[];

  constructor(observed: Observations) {
    const { versions, writes, nextOf, lastSeenOf } = observed;
    this.#observed = observed;
    this.#graph = new Graph(versions.keyOf.length);
    this.#versionAt = [...versions.keyOf.keys()];
    for (let version = versions.keys.length; version < versions.keyOf.length; version++) {
      const key = versions.keyOf[version]!;
      const seen = lastSeenOf[key]!;
      if (nextOf[version] !== NONE || seen === version) continue;
      // The transaction that made the last version that was seen may have appended more.
      const last = writes[versions.writerOf[seen]!]?.find((made) => versions.keyOf[made] === key) ?? seen;
      this.#graph.addEdge(last === version ? seen : last, version, EDGE.ww);
    }
    for (const [version, next] of nextOf.entries()) if (next !== NONE) this.#graph.addEdge(version, next, EDGE.ww);
  }

  keyOf(node: number): number {
    return this.#observed.versions.keyOf[this.#versionAt[node]!]!;
  }

  /** Two writes of one value are two versions. */
  nodeOfWrite(version: number): number {
    if (this.#observed.versions.writerOf[version] !== AMBIGUOUS) return version;
    const node = this.#addNode(version);
    this.#graph.addEdge(this.keyOf(node), node, EDGE.ww);
    return node;
  }

  /** Returns the past that holds an earlier past and one more event. */
  remember(earlier: number | undefined, node: number, place: number): number {
    const past = this.#addNode(NONE);
    if (earlier !== undefined) this.#graph.addEdge(earlier, past, EDGE.pass);
    this.#graph.addEdge(node, past, EDGE.pass, place);
    return past;
  }

  follow(past: number, node: number, place: number): void {
    this.#graph.addEdge(past, node, EDGE.session, place);
  }

  /** @param isStrict false when an event may have the very version that is in its past. */
  cycle(anomaly: string, { isStrict }: { isStrict: boolean }): Illegal | undefined {
    const found = components(this.#graph);
    const finder = new PathFinder(this.#graph, found);
    const path = (from: number, to: number) => known(finder.find(from, to), 'path inside a component');
    const firstIn = new Int32Array(found.sizeOf.length).fill(NONE);
    for (const [node, component] of found.componentOf.entries()) {
      if (this.#versionAt[node] === NONE || found.sizeOf[component] === 1) continue;
      if (isStrict) return this.#tell(anomaly, path(node, node));
      const first = firstIn[component]!;
      if (first !== NONE) return this.#tell(anomaly, [...path(first, node), ...path(node, first)]);
      firstIn[component] = node;
    }
    return undefined;
  }

  #addNode(version: number): number {
    this.#versionAt.push(version);
    return this.#graph.addNode();
  }

  #tell(anomaly: string, cycle: readonly number[]): Illegal {
    const { versions, history } = this.#observed;
    const { from, to, kind, first: placeAt } = this.#graph;
    const label = labels(history);
    const isInitial = (node: number) => node < versions.keys.length;
    const told = (node: number) =>
      isInitial(node) ? 'its first value' : describeValue(versions.valueAt[this.#versionAt[node]!]);
    const leaving = cycle.filter((edge) => this.#versionAt[from[edge]!] !== NONE);
    const places = new Set<number>();
    const steps = cycle
      .filter((edge) => kind[edge] !== EDGE.pass)
      .map((edge, at) => {
        const [older, newer] = [from[leaving[at]!]!, to[edge]!];
        const name = versions.keys[this.keyOf(older)];
        if (kind[edge] === EDGE.ww) {
          return isInitial(older)
            ? `nothing of ${name} is older than its first value`
            : `reads of ${name} show ${told(newer)} after ${told(older)}`;
        }
        const [before, after] = [placeAt[leaving[at]!]!, placeAt[edge]!];
        places.add(before).add(after);
        return `${label(before)} was followed by ${label(after)} at the same client, so that of ${name} ${told(newer)} is newer than ${told(older)}`;
      });
    return illegal(anomaly, steps.join('; '), [...places], inCallOrder(history, places));
  }
}
