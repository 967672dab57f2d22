import { known } from '../../base/assert.ts';
import { components, EDGE, Graph, hasCycle, PathFinder } from '../graph/graph.ts';
import { describeValue, type History, inCallOrder, labels } from '../history.ts';
import { budgetsOf, type CheckOptions, type Illegal, illegal, type Verdict } from '../verdict.ts';
import { CausalPast, directPast, ThreadWrites } from './causal-past.ts';
import { ambiguousRead, isVerdict, type Observations, observe } from './observations.ts';
import { NONE } from './versions.ts';

/**
 * Judges whether every read shows the latest write of its key in its causal past, or a write that is not in that past.
 *
 * @param convergent whether all clients must also agree on the order of writes that do not depend on each other.
 * @see Bouajjani, Enea, Guerraoui & Hamza 2017, "On verifying causal consistency": the bad patterns of CC and CCv
 * @throws HistoryError for a key that is both list and register.
 */
export function decideCausal(history: History, convergent: boolean, options: CheckOptions = {}): Verdict {
  const observed = observe(history);
  if (isVerdict(observed)) return observed;
  const repeated = ambiguousRead(observed);
  if (repeated !== undefined) return repeated;
  const { maxMemoryBytes } = budgetsOf(options);
  if (CausalPast.bytesFor(observed) > maxMemoryBytes) {
    const reason = `the causal past of ${history.length} operations takes more than ${maxMemoryBytes} bytes`;
    return { outcome: 'unknown', reason };
  }
  const past = new CausalPast(observed);
  if (past.order.length < observed.isEffective.filter(Boolean).length)
    return circle(observed, graphOfPast(observed), 'CyclicCO');
  const conflicts: Conflict[] = [];
  const writes = new ThreadWrites(observed, past);
  for (const place of past.order) {
    const earlier = conflicts.length;
    for (const version of observed.reads[place]!) {
      const key = observed.versions.keyOf[version]!;
      const writer = observed.versions.writerOf[version]!;
      for (const newer of writes.lastBefore(place, key)) {
        if (newer === writer) continue;
        if (writer === NONE || past.isBefore(writer, newer)) return lateRead(observed, place, version, newer);
        if (!past.isBefore(newer, writer)) conflicts.push([newer, writer, place]);
      }
    }
    const own = conflicts.slice(earlier);
    if (isCircular(own, past)) return disagreement(observed, own) as Illegal;
  }
  return (convergent ? disagreement(observed, conflicts) : undefined) ?? { outcome: 'ok', order: past.order };
}

/** Two writes that do not depend on each other. The reader depends on the earlier one and read the later one. */
type Conflict = readonly [earlier: number, later: number, reader: number];

/** True when the reads of one operation contradict each other. */
function isCircular(conflicts: readonly Conflict[], past: CausalPast): boolean {
  if (conflicts.length < 2) return false;
  const graph = new Graph(conflicts.length);
  for (const [at, [, later]] of conflicts.entries()) {
    for (const [next, [earlier]] of conflicts.entries()) {
      if (later === earlier || past.isBefore(later, earlier)) graph.addEdge(at, next, EDGE.forced);
    }
  }
  return hasCycle(graph);
}

/** `reader` should have seen `newer`, on which it depends. */
function lateRead(observed: Observations, reader: number, version: number, newer: number): Illegal {
  const { history, versions } = observed;
  const label = labels(history);
  const key = versions.keys[versions.keyOf[version]!];
  const isInitial = version < versions.keys.length;
  const seen = isInitial ? `${key} as it was before any write` : `${key} = ${describeValue(versions.valueAt[version])}`;
  const writer = versions.writerOf[version]!;
  const overwriting = isInitial ? [] : [writer, ...dependencyChain(observed, writer, newer)];
  const reading = [newer, ...dependencyChain(observed, newer, reader)];
  const culprits = [...new Set([...overwriting, ...reading])];
  const told = [overwriting, reading]
    .flatMap((chain) => chain.slice(1).map((place, at) => dependence(observed, chain[at]!, place)))
    .join('; ');
  const reason = `${label(reader)} read ${seen}, which is stale: it depends on ${label(newer)}. ${told}`;
  const anomaly = isInitial ? 'WriteCOInitRead' : 'WriteCORead';
  return illegal(anomaly, reason, culprits, inCallOrder(history, culprits));
}

/** The direct dependence of `after` on `before`, in words. */
function dependence({ history, versions, reads }: Observations, before: number, after: number): string {
  const label = labels(history);
  const version = reads[after]!.find((candidate) => versions.writerOf[candidate] === before);
  if (version === undefined) return `${label(after)} follows ${label(before)} at the same client`;
  const what = `${versions.keys[versions.keyOf[version]!]} = ${describeValue(versions.valueAt[version])}`;
  return `${label(after)} read ${what} from ${label(before)}`;
}

function graphOfPast(observed: Observations): Graph {
  const graph = new Graph(observed.history.length);
  for (const [from, to] of directPast(observed)) graph.addEdge(from, to, EDGE.session);
  return graph;
}

/** The operations from `before` (left out) to `after`, each of which depends on the one in front directly. */
function dependencyChain(observed: Observations, before: number, after: number): number[] {
  const graph = graphOfPast(observed);
  // One component for all: the path finder stays inside a component.
  const everything = { componentOf: new Int32Array(graph.nodes), sizeOf: [graph.nodes] };
  const path = new PathFinder(graph, everything).find(before, after) ?? [];
  return path.map((edge) => graph.to[edge]!);
}

/** Writes that have to come before each other in a circle, because clients saw them in different orders. */
function disagreement(observed: Observations, conflicts: readonly Conflict[]): Illegal | undefined {
  const graph = graphOfPast(observed);
  for (const [newer, writer, reader] of conflicts) graph.addEdge(newer, writer, EDGE.forced, reader);
  return hasCycle(graph) ? circle(observed, graph, 'CyclicCF') : undefined;
}

function circle(observed: Observations, graph: Graph, anomaly: string): Illegal {
  const label = labels(observed.history);
  const tell = (edge: number): string => {
    const [from, to, reader] = [graph.from[edge]!, graph.to[edge]!, graph.first[edge]!];
    if (graph.kind[edge] === EDGE.session) return dependence(observed, from, to);
    return `${label(to)} is the later one for ${label(reader)}, which depends on ${label(from)} and read the other`;
  };
  const found = components(graph);
  const finder = new PathFinder(graph, found);
  const start = found.componentOf.findIndex((component) => found.sizeOf[component]! > 1);
  const cycle = known(finder.find(start, start), 'circle in a component of several nodes');
  const readers = cycle.filter((edge) => graph.kind[edge] === EDGE.forced).map((edge) => graph.first[edge]!);
  const culprits = [...new Set([...cycle.map((edge) => graph.from[edge]!), ...readers])];
  const reason = `these form a dependency cycle: ${cycle.map(tell).join('; ')}`;
  return illegal(anomaly, reason, culprits, inCallOrder(observed.history, culprits));
}
