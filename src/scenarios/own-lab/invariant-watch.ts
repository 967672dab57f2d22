import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import { BUSY_TOPIC, STATE_TOPIC } from '../../sdk/programs/lab-node.ts';
import { unfinished } from '../../testkit/key-value/expect-soon.ts';
import { type Evidence, evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { DeclaredLab } from '../../testkit/lab-test/user-scenario.ts';
import { endsWithin } from '../../testkit/lab-test/within.ts';
import { ANSWER_MS } from '../../testkit/servers/await-answer.ts';
import type { Demands } from '../play/demands.ts';
import { doubtfulScenario } from '../play/verdicts.ts';
import type { Returned } from '../protocol.ts';
import type { Disguise } from './disguise.ts';
import { type BusySpell, InvariantTrail, type Moment } from './invariant-trail.ts';
import type { LabCode } from './lab-code.ts';
import { ruleOf } from './record.ts';
import { rulesWith } from './specified-rules.ts';

/** A node shows the state that the test has left, then the one after it, and then confirms what the others have shown. */
const LAST_ROUNDS = 3;
const ANY_STATE = 'a state';

interface Step extends Moment<SimNode, Returned> {
  shown: Evidence;
}

interface Watched {
  world: World;
  lab: DeclaredLab;
  code: LabCode;
  demands: Demands;
  disguise: Disguise;
  kinds: ReadonlyMap<string, readonly SimNode[]>;
}

/** Checks a lab's invariants whenever a node shows a new state. A node in Go is _busy_ while its `State` waits for a lock. */
export class InvariantWatch implements Observer {
  readonly #watched: Watched;
  readonly #trails: readonly InvariantTrail<SimNode, Returned, Step, () => void>[];
  readonly #states = new Map<SimNode, Returned>();
  readonly #busy = new Map<SimNode, BusySpell<Returned>>();
  /** The servers that run again only so that a busy node can go on. For the invariants, they stay down. */
  readonly #revived = new Set<SimNode>();
  /** True if no node has been busy at some moment since this was last reset. */
  #hasSeenAll = false;

  /** @param subject the rule that the test names. */
  constructor(watched: Watched, subject?: string) {
    const { lab, code, kinds, demands } = watched;
    this.#watched = watched;
    const ids = rulesWith('invariant', lab);
    this.#trails = ids.map((id) => {
      return new InvariantTrail((states, { shown }) => {
        const lists = [...kinds].map(([kind, all]) => [kind, all.map((node) => states.get(node) ?? null)] as const);
        return code.checkInvariant(id, new Map(lists), shown);
      });
    });
    if (subject !== undefined && ids.includes(subject))
      demands.demand(ANY_STATE, () => doubtfulScenario({ kind: 'no-state-shown', rule: subject }));
  }

  /**
   * Lets the invariants see what busy nodes have hidden until the end of a test.
   *
   * @param faults ends those for which a node may be waiting, and restarts servers.
   */
  async catchUp(faults: { end(): void; restart(servers: readonly SimNode[]): void }): Promise<void> {
    const { world, kinds } = this.#watched;
    if (this.#trails.length === 0 || this.#busy.size === 0) return;
    faults.end();
    this.#hasSeenAll = false;
    for (let round = 0; round < LAST_ROUNDS && !this.#hasSeenAll; round++) {
      const shown = Promise.all([...this.#busy.keys()].map((node) => this.#askFor(node)));
      if (await endsWithin(world, ANSWER_MS, shown)) continue;
      // Not every lab lets a server restart, so that comes last.
      const down = [...kinds.values()].flat().filter(({ isAlive }) => !isAlive);
      for (const server of down) this.#revived.add(server);
      faults.restart(down);
      if (down.length === 0 || !(await endsWithin(world, ANSWER_MS, shown))) return this.#advance(true);
    }
  }

  onStop(node: SimNode): void {
    this.#states.delete(node);
    this.#endSpell(node);
    this.#advance();
  }

  // A node shows its state as the last effect of a step.
  onObserve(node: SimNode, topic: string, state: string): void {
    if (node.spec.isClient || this.#revived.has(node)) return;
    if (topic === BUSY_TOPIC && !this.#busy.has(node)) this.#busy.set(node, {});
    if (topic !== STATE_TOPIC) return;
    const { world, demands, disguise, kinds } = this.#watched;
    this.#states.set(node, { node: node.spec.name, method: 'state', args: '[]', result: disguise(node, state) });
    this.#endSpell(node);
    this.#hasSeenAll ||= this.#busy.size === 0;
    demands.observe(ANY_STATE);
    const shown = evidence('mistake', { node, event: world.event }, { kind: 'shows-state' });
    const hidesKind = this.#busy
      .keys()
      .some((busy) => !kinds.get(busy.kind)?.some((each) => each.isAlive && !this.#busy.has(each)));
    const step = { states: new Map(this.#states), busy: new Map(this.#busy), hidesKind, shown };
    for (const trail of this.#trails) trail.add(step);
    this.#advance();
  }

  #endSpell(node: SimNode): void {
    const spell = this.#busy.get(node);
    if (spell === undefined) return;
    spell.end = { state: this.#states.get(node) };
    this.#busy.delete(node);
    this.#watched.demands.observe(`the state of ${node.spec.name}`);
  }

  #advance(isLast: boolean = false): void {
    for (const trail of this.#trails) {
      // The run goes on if the rule is only a warning.
      for (let raise = trail.advance(isLast); raise !== undefined; raise = trail.advance(isLast)) raise();
    }
  }

  #askFor(node: SimNode): Promise<unknown> {
    const { world, lab, demands } = this.#watched;
    demands.demandAgain(`the state of ${node.spec.name}`, () => {
      const waits = unfinished(world, node.spec.name, ANSWER_MS);
      const seen = waits.kind === 'call-waits' ? { ...waits, hidesState: true as const } : waits;
      return new PropertyViolated(ruleOf(lab, 'every-call-returns'), { ...seen, evidence: [] });
    });
    return world.call(node, 'state', []);
  }
}
