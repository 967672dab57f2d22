import { EDGE } from '../graph/graph.ts';
import { isUpdate, successors } from '../history.ts';
import { CausalPast, ThreadWrites } from './causal-past.ts';
import { DependencyGraph, type RegisterVersions, type Rules } from './dependency-graph.ts';
import type { Observations } from './observations.ts';
import { NONE } from './versions.ts';
import { addWritesInTime } from './writes-in-time.ts';

/** Readers times writers beyond which a node in between saves edges. */
const EDGES_WORTH_A_NODE = 64;

/** Everything that reads, real time and the clients' orders say about the order of operations, without a search. */
export function knownDependencies(observed: Observations, rules: Rules, maxMemoryBytes: number): DependencyGraph {
  const dependencies = new DependencyGraph(observed, rules);
  const { history, versions } = observed;
  if (rules.snapshot) {
    for (const place of history.keys())
      dependencies.graph.addEdge(dependencies.begin(place), dependencies.commit(place), EDGE.pass);
  }
  addReads(dependencies);
  const unobserved = unobservedVersions(observed);
  for (const key of versions.keys.keys()) {
    if (versions.isList[key]) orderList(dependencies, key, unobserved[key]!, replace);
    else orderRegister(dependencies, key, unobserved[key]!);
  }
  addRules(dependencies);
  const registers = dependencies.registers();
  if (rules.session) addWritesByCause(dependencies, registers, maxMemoryBytes);
  if (rules.realtime !== 'none') addWritesInTime(dependencies, registers, rules.realtime);
  return dependencies;
}

/** Adds the dependencies that hold even if a read may show any old value: all but the anti-dependencies. */
export function flowDependencies(dependencies: DependencyGraph): DependencyGraph {
  const { observed } = dependencies;
  addReads(dependencies);
  for (const [key, unobserved] of unobservedVersions(observed).entries()) {
    if (observed.versions.isList[key]) orderList(dependencies, key, unobserved);
  }
  addRules(dependencies);
  return dependencies;
}

function addReads(dependencies: DependencyGraph): void {
  const { writerOf } = dependencies.observed.versions;
  for (const [version, readers] of dependencies.readersOf.entries()) {
    for (const reader of readers) dependencies.addDependency(writerOf[version]!, reader, EDGE.wr, version);
  }
}

function addRules(dependencies: DependencyGraph): void {
  const { session, realtime } = dependencies.rules;
  const { history, isEffective } = dependencies.observed;
  if (session) {
    for (const [before, after] of successors(history, isEffective))
      dependencies.addDependency(before, after, EDGE.session);
  }
  if (realtime !== 'none') addRealTime(dependencies, realtime);
}

/** Appends that no read shows come after all that reads show. */
function orderList(
  dependencies: DependencyGraph,
  key: number,
  unobserved: readonly number[],
  onReplace?: typeof replace,
): void {
  const { nextOf, versions } = dependencies.observed;
  const follow = (version: number, replacements: readonly number[]): void => {
    for (const later of replacements) {
      dependencies.addDependency(versions.writerOf[version]!, versions.writerOf[later]!, EDGE.ww, version, later);
    }
    onReplace?.(dependencies, version, replacements);
  };
  let version = key;
  for (; nextOf[version] !== NONE; version = nextOf[version]!) follow(version, [nextOf[version]!]);
  follow(version, unobserved);
}

/** The value before the first write comes first; whoever reads a version and writes the key makes the next one. */
function orderRegister(dependencies: DependencyGraph, key: number, made: readonly number[]): void {
  const { versions } = dependencies.observed;
  if (versions.writerOf[key] === NONE) replace(dependencies, key, made);
  for (const replacement of made) {
    const writer = versions.writerOf[replacement]!;
    for (const version of writer < 0 ? [] : dependencies.observed.reads[writer]!) {
      if (versions.keyOf[version] === key && version !== key && versions.writerOf[version]! >= 0) {
        for (const reader of dependencies.readersOf[version]!)
          dependencies.addAntiDependency(reader, writer, version, replacement);
      }
    }
  }
}

/** Every replacement comes after the readers of the version. */
function replace(dependencies: DependencyGraph, version: number, replacements: readonly number[]): void {
  const { writerOf } = dependencies.observed.versions;
  const readers = dependencies.readersOf[version]!;
  if (readers.length * replacements.length <= EDGES_WORTH_A_NODE * (readers.length + replacements.length)) {
    for (const next of replacements) {
      for (const reader of readers) dependencies.addAntiDependency(reader, writerOf[next]!, version, next);
    }
    return;
  }
  // A node in between keeps the number of edges linear. Two operations that read and replace a version are a cycle.
  const reads = new Set(readers);
  const both = replacements.filter((next) => reads.has(writerOf[next]!));
  const others = replacements.filter((next) => !reads.has(writerOf[next]!));
  for (const next of both.slice(0, 2)) {
    for (const reader of readers) dependencies.addAntiDependency(reader, writerOf[next]!, version, next);
  }
  const between = dependencies.graph.addNode();
  for (const reader of readers) dependencies.graph.addEdge(dependencies.begin(reader), between, EDGE.pass);
  for (const next of others) {
    if (writerOf[next]! >= 0) {
      dependencies.graph.addEdge(between, dependencies.commit(writerOf[next]!), EDGE.rw, version, next);
    }
  }
}

/** For each key, the versions of effective operations whose place in the key's order no read tells. */
function unobservedVersions({ versions, isEffective, nextOf, lastSeenOf }: Observations): number[][] {
  const result = versions.keys.map((): number[] => []);
  for (let version = versions.keys.length; version < versions.keyOf.length; version++) {
    const key = versions.keyOf[version]!;
    const writer = versions.writerOf[version]!;
    const isPlaced = versions.isList[key] === true && (nextOf[version] !== NONE || lastSeenOf[key] === version);
    if (writer >= 0 && isEffective[writer] && !isPlaced) result[key]!.push(version);
  }
  return result;
}

/**
 * Orders operations by time: a node for every moment of return, in a line; an operation leads to the moment at which it
 * returns, and the last moment before a call leads to the operation. That takes three edges per operation.
 */
function addRealTime(dependencies: DependencyGraph, which: 'updates' | 'all'): void {
  const { graph, observed } = dependencies;
  const { history, isEffective } = observed;
  const counts = (place: number) => isEffective[place] && (which === 'all' || isUpdate(history[place]!));
  const places = [...history.keys()].filter(counts);
  const returned = places.filter((place) => history[place]!.returnAt !== undefined);
  returned.sort((a, b) => history[a]!.returnAt! - history[b]!.returnAt!);
  const called = [...places].sort((a, b) => history[a]!.callAt - history[b]!.callAt);
  let next = 0;
  let moment = -1;
  for (const place of called) {
    for (; next < returned.length && history[returned[next]!]!.returnAt! < history[place]!.callAt; next++) {
      const node = graph.addNode();
      if (moment !== -1) graph.addEdge(moment, node, EDGE.pass);
      graph.addEdge(dependencies.commit(returned[next]!), node, EDGE.pass);
      moment = node;
    }
    const node = which === 'all' ? dependencies.begin(place) : dependencies.commit(place);
    if (moment !== -1) graph.addEdge(moment, node, EDGE.realtime);
  }
}

/**
 * Adds what clients' orders and reads say about two writes of one register: a write in a reader's past comes before
 * the write that was read, and a write with a version in its past comes after the version's readers.
 *
 * Left out where it would take too much memory: what it adds follows from the rest, it only saves a search.
 */
function addWritesByCause(
  dependencies: DependencyGraph,
  registers: readonly RegisterVersions[],
  maxMemoryBytes: number,
): void {
  const { observed, readersOf } = dependencies;
  if (CausalPast.bytesFor(observed) > maxMemoryBytes) return;
  const past = new CausalPast(observed);
  const writes = new ThreadWrites(observed, past);
  for (const { key, versions } of registers) {
    const madeBy = new Map(versions.map((version) => [observed.versions.writerOf[version]!, version]));
    for (const version of versions) {
      const writer = observed.versions.writerOf[version]!;
      const readers = readersOf[version]!;
      if (readers.length === 0) continue;
      for (const later of writes.firstAfter(writer, key)) {
        const made = madeBy.get(later);
        if (made === undefined) continue;
        for (const reader of readers) dependencies.addAntiDependency(reader, later, version, made);
      }
      for (const reader of readers) {
        for (const earlier of writes.lastBefore(reader, key)) {
          if (earlier === writer || past.isBefore(earlier, writer) || !madeBy.has(earlier)) continue;
          dependencies.addDependency(earlier, writer, EDGE.forced, version, reader);
        }
      }
    }
  }
}
