import type { Load } from '../machine/load.ts';
import type { Machine } from '../machine/machine.ts';
import type { SimEvent } from '../simulation/scheduler.ts';
import { Disk } from '../storage/disk.ts';
import type { Diagnostic } from './diagnostic.ts';
import type { NodeClock } from './node-clock.ts';

/** The definition of a node, apart from the content of its disk. */
export interface NodeSpec {
  /** A unique name, for messages to people. */
  name: string;
  /** The name of the program in the bundle. */
  program: string;
  /** The part that it plays, such as `backup`. Absent: each program has only one kind of node, which has the program's name. */
  kind?: string;
  /** Parameters of the program: must survive JSON. */
  options: unknown;
  /** Present for a clerk: a program that makes one request after the other, and serves none. */
  isClient?: true;
  /** The hardware; absent: steps, writes and sending take no time. */
  machine?: Machine;
}

/** A simulated process: it may crash and be booted again, each time as a new incarnation. Its disk survives a crash. */
export class SimNode {
  readonly id: number;
  readonly spec: NodeSpec;
  /** Nodes of one kind serve the same requests. */
  readonly kind: string;
  readonly disk = new Disk();
  /** Absent where nothing takes time. */
  readonly load: Load | undefined;
  /** Pending timers by the node's own timer id. */
  readonly timers = new Map<number, SimEvent>();
  /** RPCs to other nodes of which the current incarnation has not heard the end. */
  rpcsInProgress = 0;
  /** Absent: the node's clock shows the simulation's time. */
  clock: NodeClock | undefined;
  /** The last printed line and the stack of a program that has ended itself with an error. */
  lastWords: Diagnostic | undefined;
  /** The events that wait for a paused process; undefined: it is not paused. */
  deferred: SimEvent[] | undefined;
  /** Counts boots; an event for an earlier incarnation is void. */
  incarnation = 0;
  isAlive = false;
  #firstIncarnationOfDisk = 1;

  constructor(id: number, spec: NodeSpec, load?: Load) {
    this.id = id;
    this.spec = spec;
    this.kind = spec.kind ?? spec.program;
    this.load = load;
  }

  /** True if the current incarnation has the disk of an earlier one, and so has to keep that one's promises. */
  get isRestarted(): boolean {
    return this.incarnation > this.#firstIncarnationOfDisk;
  }

  /** Makes the next boot of a stopped node like its first. */
  eraseDisk(): void {
    this.disk.write('', '');
    this.#firstIncarnationOfDisk = this.incarnation + 1;
  }
}

/** A node's code failed: it threw, rejected, or broke the node protocol. The submission is at fault, unless `isOurs`. */
export class NodeError extends Error {
  override name = 'NodeError';
  readonly node: SimNode;
  /** The stack inside the bundle; empty when there is none. */
  readonly nodeStack: string;
  /** True if a promise was rejected, and nothing handled that. */
  readonly isRejection: boolean;
  /** True if our own Go code has broken, without the student's doing. */
  readonly isOurs: boolean;
  /** True if the node is still running, but has returned a value that is not allowed. */
  readonly isAnswer: boolean;

  constructor(
    node: SimNode,
    message: string,
    nodeStack: string,
    { isRejection = false, isOurs = false, isAnswer = false } = {},
  ) {
    super(message);
    this.isRejection = isRejection;
    this.isOurs = isOurs;
    this.isAnswer = isAnswer;
    this.node = node;
    this.nodeStack = nodeStack;
  }
}
