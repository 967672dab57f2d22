import { applyOrder, stateMachineSafety } from '../../contract/raft.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import { abbreviate } from '../../harness/trace/abbreviate.ts';
import type { SnapshotSighting } from '../../sdk/programs/observe-raft.ts';
import { type Clock, type Evidence, evidence, type Sighting } from '../lab-test/evidence.ts';
import { PropertyViolated, usualCauses } from '../lab-test/failure.ts';

/** The command that a group has agreed on at an index: the first that any server applied there. */
interface Chosen {
  command: string;
  node: SimNode;
  atMs: number;
  event: number;
}

/** The progress of one server. */
interface Applied {
  /** The last index that the server may have applied; undefined when nobody saw how far its snapshot goes. */
  last: readonly number[] | undefined;
  atMs: number;
  /** Index → the event in which the server last applied the index. */
  readonly events: number[];
}

/**
 * The entries that the servers of a Raft group apply, checked at every apply. All servers apply the same command at the
 * same index (state machine safety). Each server applies every index once and in order, from the beginning or from its
 * snapshot (apply order).
 *
 * The snapshots of a submission's service are opaque. The service tells the length of each snapshot that it makes, and
 * the index that the snapshot covers. Where several snapshots have the same length, any of them may be the one on a
 * disk.
 */
export class AppliedLog implements Observer {
  readonly #chosen: (Chosen | undefined)[] = [];
  readonly #applied = new Map<SimNode, Applied>();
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

  /** The first time that any server applied an index, as evidence that it should not have. */
  firstApplied(index: number): Evidence[] {
    const chosen = this.#chosen[index];
    return chosen === undefined
      ? []
      : [evidence('mistake', chosen, `applies ${abbreviate(chosen.command)} at index ${index}`)];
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
    const before = this.#applied.get(node)?.last;
    if (before !== undefined && !before.includes(index - 1)) {
      const isRepeat = index <= Math.max(...before) && this.#chosen[index]?.command === command;
      if (isRepeat && (this.skipsOldCommands || !this.mindsRepeats)) return;
      throw new PropertyViolated(applyOrder, {
        message: `${node.spec.name} did not apply the log in order: it ${whatIsWrong(index, Math.max(...before))}`,
        expected: `${node.spec.name} applies index ${before.map((last) => last + 1).join(' or ')} next`,
        actual: `${node.spec.name} applied ${command} at index ${index}${index === 2 && this.#chosen[1] === undefined ? ABOUT_NO_OPS : ''}`,
        evidence: this.#outOfOrder(node, Math.max(...before), `applies index ${index}`),
      });
    }
    this.#advance(node, [index]);
    this.agree(node, index, command);
  }

  onApplySnapshot(node: SimNode, index: number, _term?: number, _snapshot?: string): void {
    const before = this.#applied.get(node)?.last ?? [0];
    const least = Math.min(...before);
    if (index < least) {
      if (!this.mindsRepeats) return;
      throw new PropertyViolated(applyOrder, {
        message: `${node.spec.name} went back to an older snapshot`,
        expected: `no snapshot older than index ${least}, which ${node.spec.name} has applied`,
        actual: `${node.spec.name} delivered a snapshot that ends at index ${index}`,
        hint: usualCauses(
          'an InstallSnapshot is accepted although it does not go beyond what the server has applied (Raft §7); a snapshot is delivered after later entries, or one that the service made itself is handed back to it',
        ),
        evidence: this.#outOfOrder(node, least, `applies a snapshot that ends at index ${index}`),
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
      // It may well be the same entry, whose command was lost in a message or on a disk.
      const lacking = [chosen, { node, command }].find((each) => each.command === 'null')?.node;
      const reason = lacking ? `${lacking.spec.name} applied no command there` : 'a committed entry was replaced';
      throw new PropertyViolated(stateMachineSafety, {
        message: `servers disagree about index ${index}: ${reason}`,
        expected: `${node.spec.name} applies ${chosen.command} at index ${index}, as ${chosen.node.spec.name} did at ${chosen.atMs.toFixed(1)} ms`,
        actual: `${node.spec.name} applied ${command} at index ${index}`,
        evidence: [
          evidence('before', chosen, `applies ${abbreviate(chosen.command)} at index ${index}`),
          evidence('consequence', this.#now(node), `applies ${abbreviate(command)} at index ${index}`),
        ],
      });
    }
  }

  #advance(node: SimNode, last: readonly number[] | undefined): void {
    const { nowMs, event } = this.#clock;
    let applied = this.#applied.get(node);
    if (applied === undefined) {
      applied = { last, atMs: nowMs, events: [] };
      this.#applied.set(node, applied);
    }
    applied.last = last;
    applied.atMs = nowMs;
    const [index] = last ?? [];
    if (index !== undefined) applied.events[index] = event;
  }

  #outOfOrder(node: SimNode, lastApplied: number, what: string): Evidence[] {
    const event = this.#applied.get(node)?.events[lastApplied];
    const did =
      event === this.#boots.get(node)
        ? `starts, and its service expects index ${lastApplied + 1}`
        : `applies index ${lastApplied}`;
    const before = event === undefined ? [] : [evidence('before', { node, event }, did)];
    return [...before, evidence('mistake', this.#now(node), what)];
  }

  #now(node: SimNode): Sighting {
    return { node, event: this.#clock.event };
  }
}

/** Said when nobody has applied anything at the first index. */
const ABOUT_NO_OPS =
  ': the first command has index 1, also when a new leader has appended an entry of its own (a no-op) before it';

function whatIsWrong(index: number, lastApplied: number): string {
  if (index === 0) return 'applied index 0, but the first entry is at index 1';
  if (index <= lastApplied) return `applied index ${index} a second time`;
  return `skipped ${index === lastApplied + 2 ? `index ${index - 1}` : `indices ${lastApplied + 1} to ${index - 1}`}`;
}
