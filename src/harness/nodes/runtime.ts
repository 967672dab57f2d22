import type { RandomStream } from '../../base/random.ts';
import type { DeviceAnswer, ObserverList } from '../observer.ts';
import type { Scheduler } from '../simulation/scheduler.ts';
import type { SharedFolder } from '../storage/file-operation.ts';
import type { SimNode } from './sim-node.ts';

/**
 * The simulator's side of a language whose programs have threads and make system calls. Such programs also answer
 * `EVENT.kill` and `EVENT.explain`. All of this runs outside of the sandbox, on what a hostile node has sent.
 */
export interface Runtime {
  /** Gives the nodes of a new world their sockets. */
  openSystem(world: DeviceWorld): OperatingSystem;
  /** Reads the dump in a diagnostic of the kind `goroutines`. */
  waitsIn(dump: string): WaitingGoroutines[];
}

/** Serves the system calls of a world's nodes. At first, each node has a machine of its own. */
export interface OperatingSystem {
  /** Puts all nodes on one machine, whose sockets and files they share. The caller adds the folder to the world's observers. */
  shareMachine(folders: WorkingFolders): SharedFolder;
}

/** The working folders of a job, relative to the hand-out's `src`. */
export interface WorkingFolders {
  coordinatorFolder: string;
  workerFolder: string;
}

/** The part of the world that devices use. */
export interface DeviceWorld {
  readonly nowMs: number;
  readonly nodes: readonly SimNode[];
  readonly scheduler: Scheduler;
  readonly observers: ObserverList;
  stream(name: string): RandomStream;
  answer(node: SimNode, requestId: number, answer: DeviceAnswer, delayMs: number): void;
}

/** Goroutines with the same stack. */
export interface WaitingGoroutines {
  /** `call`: the test has called the code. `handler`: it serves an RPC. */
  task: 'call' | 'handler' | 'background';
  /** The words after "waits", such as `in a select`. */
  waits: string;
  /** True for a sleep or an RPC. */
  endsByItself: boolean;
  isOfRaft: boolean;
  /** The student's frames inside the bundle, the innermost first. */
  stack: string;
  count: number;
}
