import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { abbreviate } from '../../harness/trace/abbreviate.ts';
import type { SnapshotSighting } from '../../sdk/programs/observe-raft.ts';
import type { Action } from '../lab-test/actions/action.ts';
import { type Clock, type Evidence, evidence, PropertyViolated, type Sighting } from '../lab-test/failure.ts';
import type { Observation } from '../lab-test/observations/observation.ts';
import { cut } from '../lab-test/observations/queries.ts';
import { applyOrder, stateMachineSafety } from '../raft/contract.ts';

/** The command that a group has agreed on at an index: the first that any server applied there. */
interface Chosen {
  command: string;
  node: SimNode;
  atMs: number;
  event: number;
}

/** The first server that has skipped an index, and the index that it has applied instead. */
interface Skip {
  node: SimNode;
  next: number;
  evidence: Evidence[];
}

/** The progress of one server. */
interface Applied {
  /** The first entry that the server has applied since it started or installed a snapshot. */
  first: number | undefined;
  /** The last index that the server may have applied; undefined when nobody saw how far its snapshot goes. */
  last: readonly number[] | undefined;
  atMs: number;
  /** Index → the event in which the server last applied the index. */
  readonly events: number[];
}

/**
 * The entries that the servers of a Raft group apply, checked at every apply. All servers apply the same command at the
 * same index (state machine safety). Each server applies every index once and in order, from the beginning or from its
 * snapshot (apply order). Raft may keep entries of its own, such as no-ops, from a submission's service. So a server may
 * skip an index, as long as no server applies it.
 *
 * The snapshots of a submission's service are opaque. The service tells the length of each snapshot that it makes, and
 * the index that the snapshot covers. Where several snapshots have the same length, any of them may be the one on a
 * disk.
 */
export class AppliedLog implements Observer {
  readonly #chosen: (Chosen | undefined)[] = [];
  readonly #applied = new Map<SimNode, Applied>();
  readonly #skipped = new Map<number, Skip>();
  /** Length of a snapshot → the indices that snapshots of this length cover. */
  readonly #covered = new Map<number, Set<number>>();
  readonly #installed = new Map<SimNode, number>();
  /** The event of each server's last start. */
  readonly #boots = new Map<SimNode, number>();
  readonly #clock: Clock;
  /**
   * Is it a mistake to deliver what a server has applied already: the same command at an index, or an older snapshot? A
   * service may ignore it, as the course's tester does, so only tests of that property should mind.
   */
  mindsRepeats = false;
  /** Is a repeated command no mistake even then? An older snapshot still is. */
  skipsOldCommands = false;
  /** Is it a mistake to skip an index that no server applies? */
  protected readonly mindsGaps: boolean = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** False until the first apply, and for ever when a service takes its Raft from elsewhere than the lab's module. */
  get isObserving(): boolean {
    return this.#chosen.length > 0;
  }

  /** Index of the last entry that any server has applied. */
  get lastIndex(): number {
    return Math.max(0, this.#chosen.length - 1);
  }

  /** The command that was applied at an index, as JSON; undefined when none was. */
  commandAt(index: number): string | undefined {
    return this.#chosen[index]?.command;
  }

  /** The servers that have started. */
  get servers(): SimNode[] {
    return [...this.#applied.keys()];
  }

  /** For an observation: the first time that any server applied an index, which one must have done. */
  entryAt(index: number): { node: string; index: number; command: string } {
    const { node, command } = known(this.#chosen[index], `entry at index ${index}`);
    return { node: node.spec.name, index, command: cut(command) };
  }

  /** The end of a wait for a server to get as far as an index. */
  behind(server: SimNode, index: number, withinMs?: number, requests?: number): Observation {
    const reached = this.isInDoubt(server) ? undefined : this.progressOf(server)?.index;
    const ahead = this.#chosen[index]?.node.spec.name;
    return {
      kind: 'server-behind',
      node: server.spec.name,
      index,
      ahead,
      reached,
      withinMs,
      ...(requests !== undefined && { requests }),
    };
  }

  /** The first time that any server applied an index, as evidence that it should not have. */
  firstApplied(index: number): Evidence[] {
    const chosen = this.#chosen[index];
    return chosen === undefined
      ? []
      : [evidence('mistake', chosen, { kind: 'applies-command', command: abbreviate(chosen.command), index })];
  }

  /** The entries whose command holds a text, as JSON, each where it was first applied. */
  entriesWith(text: string): (Sighting & { index: number })[] {
    return this.#chosen.flatMap((chosen, index) =>
      chosen?.command.includes(text) ? [{ index, node: chosen.node, event: chosen.event }] : [],
    );
  }

  /** The last index that a server has applied, and since when; undefined when that is unknown. If {@link isInDoubt}, one of several. */
  progressOf(server: SimNode): { index: number; atMs: number; event: number } | undefined {
    const { last, atMs, events } = this.#applied.get(server) ?? {};
    const [index] = last ?? [];
    if (index === undefined || atMs === undefined) return undefined;
    return { index, atMs, event: events?.[index] ?? 0 };
  }

  /** True if a server has restarted from a snapshot that may end at several indices, and has applied nothing since. */
  isInDoubt(server: SimNode): boolean {
    return (this.#applied.get(server)?.last?.length ?? 0) > 1;
  }

  /** False if it is certain that a server has not got as far as an index. */
  mayHaveApplied(server: SimNode, index: number): boolean {
    return this.#applied.get(server)?.last?.some((last) => last >= index) ?? true;
  }

  /** Counts the snapshots of leaders that took these servers forward. */
  installedBy(...servers: readonly SimNode[]): number {
    return servers.reduce((sum, server) => sum + (this.#installed.get(server) ?? 0), 0);
  }

  onBoot(node: SimNode): void {
    this.#boots.set(node, this.#clock.event);
    this.#advance(node, node.disk.snapshot === '' ? [0] : this.restore(node, node.disk.snapshot));
  }

  onObserve(node: SimNode, topic: string, value: string): void {
    // Solutions in Go of 2020 have messages of their own for it.
    if (topic === 'opaque-snapshot') {
      this.#installed.set(node, this.installedBy(node) + 1);
      this.#advance(node, undefined);
    }
    if (topic !== 'snapshot') return;
    // An index that makes no sense shows in what the server applies next.
    const { index, length } = (JSON.parse(value) ?? {}) as Partial<SnapshotSighting>;
    if (index === undefined || length === undefined || !Number.isSafeInteger(index)) return;
    const indices = this.#covered.get(length) ?? new Set();
    this.#covered.set(length, indices.add(index));
  }

  onApply(node: SimNode, index: number, command: string): void {
    const applied = this.#applied.get(node);
    const before = applied?.last;
    this.#checkNotSkipped(node, index, command);
    if (before !== undefined && !before.includes(index - 1) && !this.#allowGap(node, Math.max(...before), index)) {
      const isRepeat = index <= Math.max(...before) && this.#chosen[index]?.command === command;
      if (isRepeat && (this.skipsOldCommands || !this.mindsRepeats)) return;
      throw new PropertyViolated(applyOrder, {
        kind: 'applied-out-of-order',
        node: node.spec.name,
        index,
        command: cut(command),
        last: before,
        isRepeat: index >= (applied?.first ?? Infinity) && index <= Math.max(...before),
        evidence: this.#outOfOrder(node, Math.max(...before), { kind: 'applies-index', index }),
      });
    }
    this.#advance(node, [index], applied?.first ?? index);
    this.agree(node, index, command);
  }

  onApplySnapshot(node: SimNode, index: number, _term?: number, _snapshot?: string): void {
    const before = this.#applied.get(node)?.last ?? [0];
    const least = Math.min(...before);
    if (index < least) {
      if (!this.mindsRepeats) return;
      throw new PropertyViolated(applyOrder, {
        kind: 'older-snapshot',
        node: node.spec.name,
        index,
        reached: least,
        evidence: this.#outOfOrder(node, least, { kind: 'applies-snapshot', index }),
      });
    }
    if (index > Math.max(...before)) this.#installed.set(node, this.installedBy(node) + 1);
    this.#advance(node, [index]);
  }

  /** A server boots from a snapshot. @returns the indices that the snapshot may cover; undefined when any is possible. */
  protected restore(_node: SimNode, snapshot: string): readonly number[] | undefined {
    const indices = this.#covered.get(snapshot.length);
    return indices && [...indices];
  }

  /** @throws PropertyViolated when another server has applied another command at this index. */
  protected agree(node: SimNode, index: number, command: string): void {
    const chosen = this.#chosen[index];
    if (chosen === undefined) {
      this.#chosen[index] = { command, node, atMs: this.#clock.nowMs, event: this.#clock.event };
    } else if (chosen.command !== command) {
      throw new PropertyViolated(stateMachineSafety, {
        kind: 'applied-differently',
        index,
        first: { node: chosen.node.spec.name, command: cut(chosen.command) },
        firstAtMs: chosen.atMs,
        second: { node: node.spec.name, command: cut(command) },
        evidence: [
          evidence('before', chosen, { kind: 'applies-command', command: abbreviate(chosen.command), index }),
          evidence('consequence', this.#now(node), { kind: 'applies-command', command: abbreviate(command), index }),
        ],
      });
    }
  }

  /** Notes the indices that a server skips, if they may all be entries of Raft's own. */
  #allowGap(node: SimNode, last: number, next: number): boolean {
    if (this.mindsGaps || next <= last) return false;
    // Each such entry takes at least one event, so more of them come from a wrong index.
    if (next - last > this.#clock.event) return false;
    const indices = Array.from({ length: next - last - 1 }, (_, offset) => last + 1 + offset);
    const fresh = indices.filter((index) => !this.#skipped.has(index));
    if (this.#skipped.size + fresh.length > this.#clock.event) return false;
    if (fresh.some((index) => this.#chosen[index] !== undefined)) return false;
    const skip = { node, next, evidence: this.#outOfOrder(node, last, { kind: 'applies-index', index: next }) };
    for (const index of fresh) this.#skipped.set(index, skip);
    return true;
  }

  /** @throws PropertyViolated when a server has skipped an index that is now applied. */
  #checkNotSkipped(node: SimNode, index: number, command: string): void {
    const skip = this.#skipped.get(index);
    if (skip === undefined) return;
    const applies: Action = { kind: 'applies-command', command: abbreviate(command), index };
    throw new PropertyViolated(applyOrder, {
      kind: 'applied-after-skip',
      node: node.spec.name,
      index,
      command: cut(command),
      skip: { node: skip.node.spec.name, next: skip.next },
      evidence: [...skip.evidence, evidence('consequence', this.#now(node), applies)],
    });
  }

  #advance(node: SimNode, last: readonly number[] | undefined, first?: number): void {
    const { nowMs, event } = this.#clock;
    const events = this.#applied.get(node)?.events ?? [];
    this.#applied.set(node, { first, last, atMs: nowMs, events });
    const [index] = last ?? [];
    if (index !== undefined) events[index] = event;
  }

  #outOfOrder(node: SimNode, lastApplied: number, what: Action): Evidence[] {
    const event = this.#applied.get(node)?.events[lastApplied];
    const did: Action =
      event === this.#boots.get(node)
        ? { kind: 'starts', expected: lastApplied + 1 }
        : { kind: 'applies-index', index: lastApplied };
    const before = event === undefined ? [] : [evidence('before', { node, event }, did)];
    return [...before, evidence('mistake', this.#now(node), what)];
  }

  #now(node: SimNode): Sighting {
    return { node, event: this.#clock.event };
  }
}
