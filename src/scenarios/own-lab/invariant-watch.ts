import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import { BUSY_TOPIC, STATE_TOPIC } from '../../sdk/programs/lab-node.ts';
import { type Evidence, evidence } from '../../testkit/lab-test/failure.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { endsWithin } from '../../testkit/lab-test/within.ts';
import { ANSWER_MS } from '../../testkit/servers/await-answer.ts';
import { doubtfulScenario } from '../play/verdicts.ts';
import type { Returned } from '../protocol.ts';
import type { Invariant, LabCode } from './lab-code.ts';
import { ruleOf } from './record.ts';

type States = ReadonlyMap<SimNode, Returned | undefined>;

/** Checks a lab's invariants whenever a node shows a new state, unless the `State` of a node in Go waits for a lock. */
export class InvariantWatch implements Observer {
  readonly #world: World;
  readonly #code: LabCode;
  readonly #kinds: ReadonlyMap<string, readonly SimNode[]>;
  readonly #invariants: readonly Invariant[];
  readonly #states = new Map<SimNode, Returned>();
  readonly #busy = new Set<SimNode>();
  /** The latest step that has shown a state, until the invariants have seen it. */
  #unchecked: Evidence | undefined;
  #onCheck: (() => void) | undefined;

  constructor(world: World, lab: DeclaredLab, code: LabCode, kinds: ReadonlyMap<string, readonly SimNode[]>) {
    this.#world = world;
    this.#code = code;
    this.#kinds = kinds;
    const ids = Object.entries(lab.rules ?? {}).flatMap(([id, { invariant }]) => (invariant ? id : []));
    const valuesRule = ruleOf(lab, 'complete-values');
    this.#invariants = ids.map((id) => ({ id, rule: ruleOf(lab, id), valuesRule }));
  }

  /** The nodes that keep the invariants from being checked. */
  get busy(): SimNode[] {
    return this.#invariants.length === 0 ? [] : [...this.#busy];
  }

  /**
   * Waits for a moment at which all nodes show their states. An older state will not do: a node may have passed a token on
   * while it held its lock, and then two nodes seem to have it.
   *
   * @throws Inconclusive if there is no such moment, as when nodes free their locks only to take them again.
   */
  async catchUp(): Promise<void> {
    this.#check();
    if (this.busy.length === 0) return;
    const checked = new Promise<void>((resolve) => {
      this.#onCheck = resolve;
    });
    if (await endsWithin(this.#world, ANSWER_MS, checked)) return;
    throw doubtfulScenario({ kind: 'states-never-shown', waitedMs: ANSWER_MS });
  }

  onStop(node: SimNode): void {
    this.#states.delete(node);
    this.#busy.delete(node);
  }

  // A node shows its state as the last effect of a step.
  onObserve(node: SimNode, topic: string, state: string): void {
    if (node.spec.isClient) return;
    if (topic === BUSY_TOPIC) this.#busy.add(node);
    if (topic !== STATE_TOPIC) return;
    this.#busy.delete(node);
    const shown = { node: node.spec.name, method: 'state', args: '[]', result: state };
    this.#states.set(node, shown);
    this.#unchecked = evidence('mistake', { node, event: this.#world.event }, { kind: 'shows-state' });
    this.#check();
  }

  #check(): void {
    const step = this.#unchecked;
    if (step === undefined || this.#busy.size > 0) return;
    this.#unchecked = undefined;
    for (const invariant of this.#invariants) this.#code.checkInvariant(invariant, this.#byKind(this.#states), step);
    this.#onCheck?.();
  }

  #byKind(states: States): Map<string, (Returned | null)[]> {
    return new Map([...this.#kinds].map(([kind, nodes]) => [kind, nodes.map((node) => states.get(node) ?? null)]));
  }
}
