import { known } from '../../base/assert.ts';
import { components, EDGE, type EdgeKind, hasCycle, type KindFilter, PathFinder } from '../graph/graph.ts';
import { describeValue, inCallOrder, labels } from '../history.ts';
import { type Illegal, illegal } from '../verdict.ts';
import type { DependencyGraph } from './dependency-graph.ts';
import { evidence } from './writes-in-time.ts';

/** Nodes, and anti-dependencies, from which shortest cycles are looked for: beyond, a short one will do. */
const STARTS_MAX = 500;

interface Stage {
  readonly kinds: ReadonlySet<EdgeKind>;
  /** Exactly one anti-dependency, besides these kinds. */
  readonly isSingle: boolean;
}

/**
 * Names the simplest kind of cycle that a graph has, and tells a shortest one of that kind; undefined without cycles.
 *
 * The names are Adya's as Elle reports them: `G0` writes in a circle, `G1c` information flows in a circle, `G-single` one
 * anti-dependency, `G2-item` several; `-process` and `-realtime` when a client's order or real time is part of it.
 *
 * @see Kingsbury & Alvaro 2020, "Elle: inferring isolation anomalies from experimental observations"
 */
export function cycleAnomaly(dependencies: DependencyGraph): Illegal | undefined {
  if (!hasCycle(dependencies.graph)) return undefined;
  for (const stage of stages(dependencies)) {
    const cycle = stage.isSingle ? singleCycle(dependencies, stage.kinds) : shortestCycle(dependencies, stage.kinds);
    if (cycle !== undefined) return describeCycle(dependencies, stepsOf(dependencies, cycle));
  }
  return undefined;
}

function stages({ rules }: DependencyGraph): Stage[] {
  let base: EdgeKind[] = [];
  const bases = [base];
  if (rules.session) bases.push((base = [EDGE.session]));
  if (rules.realtime !== 'none') bases.push((base = [...base, EDGE.realtime]));
  bases.push([...base, EDGE.forced, EDGE.inTime]);
  return bases.flatMap((base) => {
    const flow = [EDGE.pass, ...base, EDGE.ww, EDGE.wr];
    return [
      { kinds: new Set([EDGE.pass, ...base, EDGE.ww]), isSingle: false },
      { kinds: new Set(flow), isSingle: false },
      { kinds: new Set(flow), isSingle: true },
      { kinds: new Set([...flow, EDGE.rw]), isSingle: false },
    ];
  });
}

function shortestCycle({ graph }: DependencyGraph, kinds: ReadonlySet<EdgeKind>): number[] | undefined {
  const counts: KindFilter = (kind) => kinds.has(kind);
  const found = components(graph, counts);
  const { componentOf, sizeOf } = found;
  const inCycles = Array.from(componentOf.keys()).filter((node) => sizeOf[componentOf[node]!]! > 1);
  const starts = inCycles.sort((a, b) => sizeOf[componentOf[a]!]! - sizeOf[componentOf[b]!]! || a - b);
  const finder = new PathFinder(graph, found, counts);
  let best: number[] | undefined;
  for (const start of starts.slice(0, STARTS_MAX)) {
    const cycle = finder.find(start, start, best === undefined ? undefined : lengthOf(graph.kind, best));
    if (cycle !== undefined && (best === undefined || lengthOf(graph.kind, cycle) < lengthOf(graph.kind, best))) {
      best = cycle;
    }
  }
  return best;
}

function singleCycle({ graph }: DependencyGraph, kinds: ReadonlySet<EdgeKind>): number[] | undefined {
  const found = components(graph, (kind) => kinds.has(kind) || kind === EDGE.rw);
  const { componentOf } = found;
  const finder = new PathFinder(graph, found, (kind) => kinds.has(kind));
  let best: number[] | undefined;
  let starts = 0;
  for (let edge = 0; edge < graph.kind.length && starts < STARTS_MAX; edge++) {
    const [from, to] = [graph.from[edge]!, graph.to[edge]!];
    if (graph.kind[edge] !== EDGE.rw || componentOf[from] !== componentOf[to]) continue;
    starts++;
    const path = finder.find(to, from, best === undefined ? undefined : lengthOf(graph.kind, best) - 1);
    if (path !== undefined && (best === undefined || lengthOf(graph.kind, path) + 1 < lengthOf(graph.kind, best))) {
      best = [edge, ...path];
    }
  }
  return best;
}

/** Edges that count: those with a reason of their own. */
function lengthOf(kinds: readonly EdgeKind[], edges: readonly number[]): number {
  return edges.filter((edge) => kinds[edge] !== EDGE.pass).length;
}

/** A cycle from operation to operation, beginning with the one that was called first. */
function stepsOf(dependencies: DependencyGraph, cycle: readonly number[]): CycleStep[] {
  const { graph, observed } = dependencies;
  const steps = cycle
    .filter((edge) => graph.kind[edge] !== EDGE.pass)
    .map((edge) => ({
      kind: graph.kind[edge]!,
      first: graph.first[edge]!,
      second: graph.second[edge]!,
      after: known(dependencies.placeOf(graph.to[edge]!), 'operation at the end of an edge'),
    }));
  const callOf = (at: number) => observed.history[stepBefore(steps, at).after]!.callAt;
  let start = 0;
  for (const at of steps.keys()) if (callOf(at) < callOf(start)) start = at;
  const rotated = [...steps.slice(start), ...steps.slice(0, start)];
  return rotated.map((step, at) => ({ ...step, before: stepBefore(rotated, at).after }));
}

/** The step before another in a cycle: before the first comes the last. */
function stepBefore<T>(steps: readonly T[], at: number): T {
  return known(steps.at(at - 1), 'step in a cycle');
}

/** One operation must come before another; `first` and `second` are the edge's. */
export interface CycleStep {
  readonly kind: EdgeKind;
  readonly first: number;
  readonly second: number;
  /** Places. */
  readonly before: number;
  readonly after: number;
}

/** Operations that must come before each other in a circle, as a verdict. */
function describeCycle(dependencies: DependencyGraph, steps: readonly CycleStep[]): Illegal {
  const { history } = dependencies.observed;
  const culprits = steps.map(({ before }) => before);
  const label = labels(history);
  const names = new Map(culprits.map((place, at) => [place, `T${at + 1}`]));
  const list = culprits.map((place) => `${names.get(place)} = ${label(place)}`).join('; ');
  const told = steps.map(
    (step) =>
      `${names.get(step.before)} comes before ${names.get(step.after)}, because ${because(dependencies, step, names)}`,
  );
  const also = steps.flatMap((step) => supporters(dependencies, step));
  const reason = `these form a cycle: ${list}. ${told.join('; ')}`;
  return illegal(nameOf(dependencies, steps), reason, culprits, inCallOrder(history, new Set([...culprits, ...also])));
}

/** Operations without which a step would not be understood. */
function supporters(dependencies: DependencyGraph, { kind, first, second }: CycleStep): number[] {
  if (kind === EDGE.forced) return [second];
  if (kind === EDGE.inTime) return evidence(dependencies, first, second);
  const writer = kind === EDGE.rw ? dependencies.observed.versions.writerOf[first]! : -1;
  return writer >= 0 ? [writer] : [];
}

function nameOf({ rules }: DependencyGraph, steps: readonly CycleStep[]): string {
  const has = (kind: EdgeKind) => steps.some((step) => step.kind === kind);
  if (has(EDGE.forced) || has(EDGE.inTime)) return 'no-order';
  const antiDependencies = steps.filter(({ kind }) => kind === EDGE.rw).length;
  const flow = has(EDGE.wr) ? 'G1c' : 'G0';
  const several = rules.snapshot ? 'G-nonadjacent' : 'G2-item';
  const name = antiDependencies === 0 ? flow : antiDependencies === 1 ? 'G-single' : several;
  return `${name}${has(EDGE.realtime) ? '-realtime' : has(EDGE.session) ? '-process' : ''}`;
}

function because(dependencies: DependencyGraph, step: CycleStep, names: ReadonlyMap<number, string>): string {
  const { history, versions } = dependencies.observed;
  const name = (place: number) => names.get(place) ?? labels(history)(place);
  const { before, after, first, second } = step;
  const [A, B] = [names.get(before), names.get(after)];
  const value = (version: number) => describeValue(versions.valueAt[version]);
  const key = versions.keys[versions.keyOf[first] ?? 0];
  const isList = versions.isList[versions.keyOf[first] ?? 0];
  const isInitial = first < versions.keys.length;
  switch (step.kind) {
    case EDGE.ww:
      return isList
        ? `${B} appended ${value(second)} to ${key} after ${A}'s ${value(first)}`
        : `${B} wrote ${key} = ${value(second)} over ${A}'s ${value(first)}`;
    case EDGE.wr:
      return isList
        ? `${B}'s read of ${key} shows ${value(first)}, which ${A} appended`
        : `${B} read ${key} = ${value(first)}, which ${A} wrote`;
    case EDGE.rw:
      if (isList) return `${A}'s read of ${key} does not show ${value(second)}, which ${B} appended`;
      return isInitial
        ? `${A} read ${key} before any write, and ${B} wrote ${value(second)}`
        : `${A} read ${key} = ${value(first)}, which ${B} overwrote with ${value(second)}`;
    case EDGE.session:
      return `client ${history[before]!.client} issued it first`;
    case EDGE.realtime:
      return `${A} had returned when ${B} was called`;
    case EDGE.forced:
      return `${A} writes ${key} too, and comes before ${name(second)}, which read ${B}'s ${value(first)}`;
    case EDGE.inTime: {
      const [earlier, later] = evidence(dependencies, first, second);
      const order = `${value(first)} was there before ${B}'s ${value(second)}`;
      return `of ${key}, ${order}: ${name(earlier)} had returned when ${name(later)} was called`;
    }
    case EDGE.pass:
      return 'it is part of it';
  }
}
