import { known } from '../../base/assert.ts';

/** The reasons why one node comes before another. */
export const EDGE = {
  /** The edge has no reason of its own. It is a part of a longer one, such as the line of time. */
  pass: 0,
  /** The first node wrote the version before. */
  ww: 1,
  /** The first node wrote what the second read. */
  wr: 2,
  /** The first node read what the second replaced. */
  rw: 3,
  /** The same client asked for the first node first. */
  session: 4,
  /** The first node had returned when the second was called. */
  realtime: 5,
  /** The first node's write must be the earlier of two: the other order contradicts a read. */
  forced: 6,
  /** Both nodes wrote or read one key, and the times of operations on that key leave only this order. */
  inTime: 7,
} as const;

export type EdgeKind = (typeof EDGE)[keyof typeof EDGE];

/** A directed graph with labelled edges, which grows. */
export class Graph {
  readonly from: number[] = [];
  readonly to: number[] = [];
  readonly kind: EdgeKind[] = [];
  /** Versions or places that explain the edge. The edge's kind says what they mean. */
  readonly first: number[] = [];
  readonly second: number[] = [];
  nodes: number;
  #outgoing: { offsets: Int32Array; edges: Int32Array } | undefined;

  constructor(nodes: number) {
    this.nodes = nodes;
  }

  addNode(): number {
    this.#outgoing = undefined;
    return this.nodes++;
  }

  addEdge(from: number, to: number, kind: EdgeKind, first = -1, second = -1): void {
    this.#outgoing = undefined;
    this.from.push(from);
    this.to.push(to);
    this.kind.push(kind);
    this.first.push(first);
    this.second.push(second);
  }

  /** The edges in the order of the nodes that they leave: those of node `n` are `edges[offsets[n]]` up to `edges[offsets[n + 1] - 1]`. */
  outgoing(): { offsets: Int32Array; edges: Int32Array } {
    if (this.#outgoing !== undefined) return this.#outgoing;
    const offsets = new Int32Array(this.nodes + 1);
    for (const from of this.from) offsets[from + 1]!++;
    for (let node = 0; node < this.nodes; node++) offsets[node + 1]! += offsets[node]!;
    const next = offsets.slice();
    const edges = new Int32Array(this.from.length);
    for (let edge = 0; edge < edges.length; edge++) edges[next[this.from[edge]!]!++] = edge;
    this.#outgoing = { offsets, edges };
    return this.#outgoing;
  }
}

/** Says whether edges of a kind count. */
export type KindFilter = (kind: EdgeKind) => boolean;

export interface Components {
  /** The strongly connected component of each node. Every edge leads to a component of the same or a smaller number. */
  readonly componentOf: Int32Array;
  /** The number of nodes in each component. */
  readonly sizeOf: readonly number[];
}

export function hasCycle(graph: Graph): boolean {
  return components(graph).sizeOf.some((size) => size > 1);
}

/**
 * The strongly connected components of a graph: a component of several nodes holds a cycle, one of a single node none.
 *
 * @see Tarjan 1972, "Depth-first search and linear graph algorithms"
 */
export function components(graph: Graph, counts: KindFilter = () => true): Components {
  const { offsets, edges } = graph.outgoing();
  const { nodes, to, kind } = graph;
  const componentOf = new Int32Array(nodes).fill(-1);
  const sizeOf: number[] = [];
  const numberOf = new Int32Array(nodes).fill(-1);
  const low = new Int32Array(nodes);
  const nextEdge = new Int32Array(nodes);
  const stack: number[] = [];
  const path: number[] = [];
  let count = 0;

  const enter = (node: number): void => {
    numberOf[node] = low[node] = count++;
    nextEdge[node] = offsets[node]!;
    stack.push(node);
    path.push(node);
  };
  const leave = (node: number): void => {
    path.pop();
    const parent = path.at(-1);
    if (parent !== undefined) low[parent] = Math.min(low[parent]!, low[node]!);
    if (low[node] !== numberOf[node]) return;
    const component = sizeOf.push(0) - 1;
    for (let member = -1; member !== node;) {
      member = known(stack.pop(), 'node left on the stack');
      componentOf[member] = component;
      sizeOf[component]!++;
    }
  };

  for (let root = 0; root < nodes; root++) {
    if (numberOf[root] !== -1) continue;
    enter(root);
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      if (nextEdge[node]! === offsets[node + 1]) {
        leave(node);
        continue;
      }
      const edge = edges[nextEdge[node]!++]!;
      if (!counts(kind[edge]!)) continue;
      const target = to[edge]!;
      if (numberOf[target] === -1) enter(target);
      else if (componentOf[target] === -1) low[node] = Math.min(low[node]!, numberOf[target]!);
    }
  }
  return { componentOf, sizeOf };
}

/**
 * Finds shortest paths inside strongly connected components, in edges other than `pass`, which are free.
 *
 * One instance keeps its tables from search to search, so that a search costs what it visits.
 */
export class PathFinder {
  readonly #graph: Graph;
  readonly #components: Components;
  readonly #counts: KindFilter;
  readonly #distance: Int32Array;
  readonly #via: Int32Array;
  #visited: number[] = [];

  constructor(graph: Graph, components: Components, counts: KindFilter = () => true) {
    this.#graph = graph;
    this.#components = components;
    this.#counts = counts;
    this.#distance = new Int32Array(graph.nodes).fill(-1);
    this.#via = new Int32Array(graph.nodes);
  }

  /** The edges of a shortest path between two nodes of one component, or undefined; never empty: `from` may be `to`. */
  find(from: number, to: number, longest = Number.POSITIVE_INFINITY): number[] | undefined {
    const { offsets, edges } = this.#graph.outgoing();
    const { to: targets, kind } = this.#graph;
    const { componentOf } = this.#components;
    for (const node of this.#visited) this.#distance[node] = -1;
    this.#visited = [];
    // Layer by layer; `pass` edges stay inside a layer.
    let layer = [from];
    for (let distance = 0; layer.length > 0 && distance < longest; distance++) {
      const next: number[] = [];
      for (let at = 0; at < layer.length; at++) {
        const node = layer[at]!;
        if (node !== from && this.#distance[node] !== distance) continue;
        for (let slot = offsets[node]!; slot < offsets[node + 1]!; slot++) {
          const edge = edges[slot]!;
          const target = targets[edge]!;
          if (componentOf[target] !== componentOf[from] || !this.#counts(kind[edge]!)) continue;
          if (target === to) return this.#pathTo(from, edge);
          const isFree = kind[edge] === EDGE.pass;
          const reached = isFree ? distance : distance + 1;
          const known = this.#distance[target]!;
          if (target === from || (known !== -1 && known <= reached)) continue;
          this.#distance[target] = reached;
          this.#via[target] = edge;
          this.#visited.push(target);
          (isFree ? layer : next).push(target);
        }
      }
      layer = next;
    }
    return undefined;
  }

  #pathTo(from: number, last: number): number[] {
    const path = [last];
    for (let node = this.#graph.from[last]!; node !== from; node = this.#graph.from[this.#via[node]!]!) {
      path.push(this.#via[node]!);
    }
    return path.reverse();
  }
}
