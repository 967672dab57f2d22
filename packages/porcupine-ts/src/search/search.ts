import type { Budget } from '../check/budget.ts';
import type { PartitionHistory } from '../history/partition.ts';
import { Configurations } from './configurations.ts';
import { IntList } from './int-list.ts';
import { OpenOperations } from './open-operations.ts';
import { EMPTY_ORDER, Orders } from './orders.ts';
import type { Transitions } from './transitions.ts';

/** The state of a search after some steps. `memory` means that the budget for memory is spent. */
export type Progress = 'running' | 'ok' | 'illegal' | 'memory';

/**
 * A depth-first search for a legal order of a partition's operations.
 *
 * The search follows the history in time. An operation takes effect no earlier than necessary: when an operation
 * returns that has not taken effect, the search tries each open operation next, the returning one first, until the
 * returning one has taken effect. What was tried before is not tried again (see `Configurations`).
 *
 * Two rules save most of the work, and neither loses an order:
 * - A read-only operation takes effect as soon as it is legal. Moving it to the front of any legal continuation leaves
 *   that continuation legal.
 * - Of open operations that do the same, the one that returns first takes effect first. Any order that has them the
 *   other way round stays legal when the two change places.
 *
 * @see Wing & Gong 1993, "Testing and verifying concurrent objects"
 * @see Lowe 2017, "Testing for linearizability", just-in-time linearization
 */
export class Search {
  /** Transitions tried so far. */
  steps = 0;
  /** The most operations that were in a legal order at once. */
  progress = 0;
  readonly orders = new Orders();
  readonly #partition: PartitionHistory<unknown, unknown>;
  readonly #transitions: Transitions;
  readonly #budget: Budget;
  readonly #open: OpenOperations;
  readonly #tried: Configurations;
  /** For each configuration, the order that led there. */
  readonly #orderOf = new IntList();
  /** Configurations to go on from, the most promising one last. */
  readonly #stack: number[] = [];
  /** The latest event that was reached, and the configurations in which it was. */
  #furthest = 0;
  #arrivals: number[] = [];
  /** The configuration that is being made, and the order that leads there. */
  readonly #record: Int32Array;
  #order = EMPTY_ORDER;
  #state: Progress = 'running';
  #chargedBytes = 0;

  constructor(partition: PartitionHistory<unknown, unknown>, transitions: Transitions, budget: Budget) {
    this.#partition = partition;
    this.#transitions = transitions;
    this.#budget = budget;
    this.#open = new OpenOperations(partition);
    this.#tried = new Configurations(this.#open.words);
    this.#record = new Int32Array(this.#tried.recordLength);
    this.#record[1] = transitions.initial;
    this.#goOn(0);
  }

  /** Tries about `steps` transitions more. */
  advance(steps: number): Progress {
    const until = this.steps + steps;
    while (this.#state === 'running' && this.steps < until) {
      const next = this.#stack.pop();
      if (next === undefined) this.#state = 'illegal';
      else if (!this.#tried.isReplaced(next)) this.#tryAllFrom(next);
    }
    return this.#state;
  }

  /** After `ok`: the operations in a legal order. */
  order(): Int32Array {
    return this.orders.upTo(this.#order);
  }

  /** After `illegal`: the operation whose return no order explains. */
  culprit(): number {
    return this.#open.events[this.#furthest]! >> 1;
  }

  /** After `illegal`: the states just before the culprit returned, with the open operations that had taken effect. */
  survivors(limit: number): { readonly state: number; readonly applied: readonly number[] }[] {
    this.#open.goTo(this.#furthest);
    return this.#arrivals
      .filter((configuration) => !this.#tried.isReplaced(configuration))
      .slice(0, limit)
      .map((configuration) => {
        const record = this.#tried.at(configuration);
        const applied = this.#open.inSlot.filter((operation) => operation >= 0 && this.#hasEffect(record, operation));
        return { state: record[1]!, applied: Array.from(applied).sort((a, b) => a - b) };
      });
  }

  /** Gives the memory back to the budget. */
  release(): void {
    this.#budget.takeBytes(-this.#chargedBytes);
    this.#chargedBytes = 0;
  }

  /** Charges the budget for what the tables have grown. This happens at every step, since a single state may be large. */
  #fitsBudget(): boolean {
    const bytes = this.#transitions.sizeBytes() + this.#tried.sizeBytes + this.orders.sizeBytes;
    if (!this.#budget.takeBytes(bytes - this.#chargedBytes)) return false;
    this.#chargedBytes = bytes;
    return true;
  }

  #tryAllFrom(configuration: number): void {
    const before = this.#tried.at(configuration);
    const [at, state] = before as unknown as [number, number];
    this.#open.goTo(at);
    for (const operation of this.#candidates(before, this.#open.events[at]! >> 1)) {
      this.steps++;
      const next = this.#transitions.next(state, operation);
      if (!this.#fitsBudget()) {
        this.#state = 'memory';
        return;
      }
      if (next === undefined) continue;
      // A pending operation that changes nothing now may as well not have happened yet.
      if (next === state && this.#partition.returnAt[operation] === Number.POSITIVE_INFINITY) continue;
      this.#record.set(before);
      this.#record[1] = next;
      this.#order = this.#orderOf.get(configuration);
      this.#takeEffect(operation);
      for (const open of this.#open.inSlot) if (open >= 0) this.#takeEffectIfRead(open);
      this.#goOn(at);
      if (this.#state !== 'running') return;
    }
  }

  /** The open operations that may take effect next: of each class the one that returns first, the returning one last. */
  #candidates(before: Int32Array, returning: number): number[] {
    const { classOf, isReadOnly } = this.#transitions;
    const { returnAt } = this.#partition;
    const firstOf = new Map<number, number>();
    for (const operation of this.#open.inSlot) {
      if (operation < 0 || isReadOnly[operation] === 1 || this.#hasEffect(before, operation)) continue;
      const other = firstOf.get(classOf[operation]!);
      if (other === undefined || returnAt[operation]! < returnAt[other]!) firstOf.set(classOf[operation]!, operation);
    }
    const others = [...firstOf.values()].filter((operation) => operation !== returning);
    return others.length < firstOf.size ? [...others, returning] : others;
  }

  #takeEffect(operation: number): void {
    const slot = this.#open.slotOf[operation]!;
    this.#record[2 + (slot >> 5)]! |= 1 << (slot & 31);
    this.#order = this.orders.add(this.#order, operation);
    this.progress = Math.max(this.progress, this.orders.lengthOf(this.#order));
  }

  #takeEffectIfRead(operation: number): void {
    if (this.#transitions.isReadOnly[operation] === 0 || this.#hasEffect(this.#record, operation)) return;
    this.steps++;
    if (this.#transitions.next(this.#record[1]!, operation) !== undefined) this.#takeEffect(operation);
  }

  #hasEffect(record: Int32Array, operation: number): boolean {
    const slot = this.#open.slotOf[operation]!;
    return (record[2 + (slot >> 5)]! & (1 << (slot & 31))) !== 0;
  }

  /** Follows the history up to the first return of an operation that has not taken effect. */
  #goOn(from: number): void {
    const { events, slotOf } = this.#open;
    let at = from;
    for (; at < events.length; at++) {
      const operation = events[at]! >> 1;
      if ((events[at]! & 1) === 0) this.#takeEffectIfRead(operation);
      else if (this.#hasEffect(this.#record, operation)) {
        const slot = slotOf[operation]!;
        this.#record[2 + (slot >> 5)]! &= ~(1 << (slot & 31));
      } else break;
    }
    if (at === events.length) {
      this.#state = 'ok';
      return;
    }
    this.#record[0] = at;
    if (this.#tried.add(this.#record) === 'covered') return;
    const configuration = this.#orderOf.add(this.#order);
    this.#stack.push(configuration);
    if (at > this.#furthest) this.#arrivals = [];
    if (at > this.#furthest || (at === this.#furthest && from < at)) this.#arrivals.push(configuration);
    this.#furthest = Math.max(this.#furthest, at);
  }
}
