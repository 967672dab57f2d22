import type { Rpc } from '../../harness/network/rpc.ts';
import { EFFECT } from '../../harness/nodes/effects/format.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import { STATE_TOPIC } from '../../sdk/programs/lab-node.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';

const STATE_LINE = `\n${EFFECT.observe}${STATE_TOPIC}\t`;
/** The keys of a state may be data. */
const FIELDS_MAX = 12;

/** @param field tells one kind of change from another; empty for a save. */
type Listener = (node: SimNode, field: string) => void;

/**
 * Reports each change of a server's `state()`, or each save of a server that has none. A node shows its state last, but the change
 * is reported before the step's first request, which a fault can therefore still hit.
 */
export class StateChanges implements Observer {
  readonly listeners = new Set<Listener>();
  readonly #world: World;
  readonly #nodes: DeclaredLab['nodes'];
  readonly #states = new Map<SimNode, string>();
  readonly #fields = new Set<string>();
  #searchedEvent = 0;

  constructor(world: World, { nodes }: DeclaredLab) {
    this.#world = world;
    this.#nodes = nodes;
    world.observers.add(this);
  }

  beforeSend({ from }: Rpc): void {
    const { event, stepEffects } = this.#world;
    if (this.listeners.size === 0 || event === this.#searchedEvent) return;
    this.#searchedEvent = event;
    const at = stepEffects.lastIndexOf(STATE_LINE);
    if (at < 0) return;
    this.onObserve(from, STATE_TOPIC, stepEffects.slice(at + STATE_LINE.length, stepEffects.indexOf('\n', at + 1)));
  }

  onObserve(node: SimNode, topic: string, state: string): void {
    if (topic !== STATE_TOPIC || node.spec.isClient) return;
    const before = this.#states.get(node) ?? state;
    this.#states.set(node, state);
    if (this.listeners.size > 0 && before !== state) this.#report(node, this.#changedField(before, state));
  }

  onPersist(node: SimNode): void {
    if (!node.spec.isClient && !this.#nodes[node.kind]?.methods?.includes('state')) this.#report(node, '');
  }

  onStop(node: SimNode): void {
    this.#states.delete(node);
  }

  #report(node: SimNode, field: string): void {
    for (const listener of this.listeners) listener(node, field);
  }

  /** The last key before the first difference. */
  #changedField(before: string, after: string): string {
    let at = 0;
    while (before.charCodeAt(at) === after.charCodeAt(at)) at++;
    const end = after.lastIndexOf('":', at);
    const field = end < 0 ? '' : after.slice(after.lastIndexOf('"', end - 1) + 1, end).replaceAll(/\d/g, '');
    if (this.#fields.size < FIELDS_MAX) this.#fields.add(field);
    return this.#fields.has(field) ? field : '';
  }
}
