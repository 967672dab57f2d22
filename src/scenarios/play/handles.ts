import { inspect } from 'node:util';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Node } from '../../sdk/scenario.ts';
import { expectValue } from '../expect-value.ts';
import type { Driver } from './driver.ts';

/** The objects that stand for nodes in a scenario. Each node has one, so that `===` compares them. */
export class Handles {
  readonly #driver: Driver;
  readonly #handles = new Map<SimNode, Node>();
  readonly #nodes = new Map<unknown, SimNode>();

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  of(node: SimNode): Node {
    return this.#handles.get(node) ?? this.add(node, {});
  }

  /** Makes the handle of a new node from its own verbs. */
  add<Verbs extends object>(node: SimNode, verbs: Verbs): Node & NoInfer<Verbs> {
    const whole = Object.defineProperty(verbs, 'isRunning', { get: () => node.isAlive, enumerable: true });
    const handle = this.named(node.spec.name, whole as Node & Verbs);
    this.#handles.set(node, handle);
    this.#nodes.set(handle, node);
    return handle;
  }

  /** Gives an object the name by which messages show it. */
  named<Verbs extends object>(name: string, verbs: Verbs): Verbs & { name: string } {
    Object.defineProperty(verbs, inspect.custom, { value: () => name });
    return this.#driver.strict(name, Object.assign(verbs, { name }));
  }

  /** @throws Mistake unless the value stands for one of these nodes. */
  nodeOf(handle: unknown, expected: string = 'a node', among: readonly SimNode[] = this.#driver.world.nodes): SimNode {
    const node = this.#nodes.get(handle);
    expectValue(node !== undefined && among.includes(node), expected, handle);
    return node;
  }

  /** The same for a list. It may be empty, since a solution may decide how many nodes are down. */
  nodesOf(handles: unknown, noun: string = 'node', among?: readonly SimNode[]): SimNode[] {
    expectValue(Array.isArray(handles), `an array of ${noun}s`, handles);
    return handles.map((handle) => this.nodeOf(handle, `a ${noun}`, among));
  }
}

export function namesOf(nodes: readonly SimNode[]): string {
  return nodes.map(({ spec }) => spec.name).join(', ') || 'nobody';
}
