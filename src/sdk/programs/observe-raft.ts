import type { ApplyMsg, MakeRaft, Raft, RaftEnv } from '../raft.ts';
import type { NodeRuntime } from '../runtime.ts';
import { applyMessage } from './raft.ts';

/** The node of this realm, once its program has asked for observation. */
let observedBy: NodeRuntime<unknown> | undefined;

/** From now on the harness sees the messages between the Raft servers of this realm and their services. */
export function observeRaftIn(runtime: NodeRuntime<unknown>): void {
  observedBy = runtime;
}

/**
 * The same `makeRaft`, but the harness sees every message to the service, and every snapshot from the service. The
 * bundler puts this function between a service and the module that the service imports its Raft from.
 */
export function observeRaft(makeRaft: MakeRaft): MakeRaft {
  return (env) => {
    const runtime = observedBy;
    if (runtime === undefined) return makeRaft(env);
    const raft = makeRaft(observeApply(env, runtime));
    observeSnapshots(raft, runtime);
    observeStarts(raft, runtime);
    return raft;
  };
}

function observeApply(env: RaftEnv, runtime: NodeRuntime<unknown>): RaftEnv {
  // A copy of the same kind: the service's own object may be frozen, and may be an instance of one of its classes.
  return Object.assign(Object.create(Object.getPrototypeOf(env)), env, {
    apply(msg: ApplyMsg): Promise<void> {
      void applyMessage(runtime, msg, false);
      return env.apply(msg);
    },
  });
}

/** The extent of a snapshot. The harness finds the snapshot on the disk by its length. */
export interface SnapshotSighting {
  index: number;
  /** The length of the snapshot, in UTF-16 units. */
  length: number;
}

function observeSnapshots(raft: Raft, runtime: NodeRuntime<unknown>): void {
  const { snapshot } = raft;
  // An assignment would throw if the object is frozen.
  Reflect.set(raft, 'snapshot', (index: number, data: string) => {
    runtime.observe('snapshot', { index, length: data.length } satisfies SnapshotSighting);
    snapshot.call(raft, index, data);
  });
}

function observeStarts(raft: Raft, { noteStart }: NodeRuntime<unknown>): void {
  if (noteStart === undefined || typeof raft.start !== 'function') return;
  const { start } = raft;
  Reflect.set(raft, 'start', (...args: Parameters<Raft['start']>) => {
    const result = start.apply(raft, args);
    noteStart(args[0], result);
    return result;
  });
}
