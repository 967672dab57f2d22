import type { Rpc } from './network/rpc.ts';
import type { NodeEvent } from './nodes/protocol.ts';
import type { SimNode } from './nodes/sim-node.ts';

/**
 * Sees the events of a world at the moment when they happen. An observer may use the world, but not wait. An error that
 * an observer throws ends the run.
 */
export interface Observer {
  /** The device whose requests {@link onRequest} sees ({@link deviceOf}). Absent: those of all devices. */
  readonly device?: string;
  onBoot?(node: SimNode): void;
  /** The node's incarnation has ended, by a crash or by itself. */
  onStop?(node: SimNode): void;
  /** A node is sending an RPC. A fault that begins now still hits the request. */
  beforeSend?(rpc: Rpc): void;
  /** A node has sent an RPC, whether or not the request arrives. */
  onSend?(rpc: Rpc): void;
  /** An RPC's request has reached its server, which has not seen the request yet. */
  onArrival?(rpc: Rpc): void;
  /** A server has replied, whether or not the reply arrives. */
  onReply?(rpc: Rpc, value: string): void;
  /** @param snapshot undefined: only the state was written. */
  onPersist?(node: SimNode, state: string, snapshot: string | undefined): void;
  /** @param applyId 0: the node does not wait for an answer; else answer with `world.acknowledgeApply`. */
  onApply?(node: SimNode, index: number, command: string, applyId: number): void;
  onApplySnapshot?(node: SimNode, index: number, term: number, snapshot: string, applyId: number): void;
  onRole?(node: SimNode, term: number, isLeader: boolean): void;
  onObserve?(node: SimNode, topic: string, value: string): void;
  /** Unlike an observation, a notice is no part of the trace. */
  onNotice?(node: SimNode, text: string): void;
  /** The node has asked a device for something; the device answers with `world.answer`. */
  onRequest?(node: SimNode, requestId: number, operation: string, args: string): void;
  /** The node's process ended by itself. */
  onExit?(node: SimNode, code: number): void;
  /** A call of the node's own API has returned. @param sinceMs the time of the call. */
  onReturn?(node: SimNode, method: string, args: string, value: string, callId: number, sinceMs: number): void;
  /** All effects of a step have been carried out. @param told the event that the node was given. */
  onStepEnd?(node: SimNode, told: NodeEvent): void;
  /** A fault has been injected: one of `faults/registry.ts`. @param isRepair Does the fault only end others? */
  onFault?(fault: { readonly kind: string }, isRepair: boolean): void;
}

/** The device of an operation: `rdma` of `rdma.read`. Operations without a dot are those of the shared files. */
export function deviceOf(operation: string): string {
  const dot = operation.indexOf('.');
  return dot < 0 ? 'files' : operation.slice(0, dot);
}

type Listener = (...args: unknown[]) => void;

/** All observers of a world as one. A hook is absent while no observer has it, and then costs nothing. */
export class ObserverList {
  readonly #devices = new Set<string>();
  onBoot: Observer['onBoot'];
  onStop: Observer['onStop'];
  beforeSend: Observer['beforeSend'];
  onSend: Observer['onSend'];
  onArrival: Observer['onArrival'];
  onReply: Observer['onReply'];
  onPersist: Observer['onPersist'];
  onApply: Observer['onApply'];
  onApplySnapshot: Observer['onApplySnapshot'];
  onRole: Observer['onRole'];
  onObserve: Observer['onObserve'];
  onNotice: Observer['onNotice'];
  onRequest: Observer['onRequest'];
  onExit: Observer['onExit'];
  onReturn: Observer['onReturn'];
  onStepEnd: Observer['onStepEnd'];
  onFault: Observer['onFault'];

  /** Tells whether the machines have the device that an operation asks for. */
  hasDeviceFor(operation: string): boolean {
    return this.#devices.has(deviceOf(operation));
  }

  add(observer: Observer): void {
    if (observer.device !== undefined) this.#devices.add(observer.device);
    for (const hook of Object.keys(this) as Exclude<keyof Observer, 'device'>[]) {
      const listener = (hook === 'onRequest' ? requestsOf(observer) : observer[hook]?.bind(observer)) as
        | Listener
        | undefined;
      const others = this[hook] as Listener | undefined;
      if (listener === undefined) continue;
      const both: Listener = (...args) => {
        others?.(...args);
        listener(...args);
      };
      Object.assign(this, { [hook]: others === undefined ? listener : both });
    }
  }
}

/** An observer's `onRequest`, called for the operations of its device only. */
function requestsOf(observer: Observer): Observer['onRequest'] {
  const { device } = observer;
  if (observer.onRequest === undefined || device === undefined) return observer.onRequest?.bind(observer);
  return (node, requestId, operation, args) => {
    if (deviceOf(operation) === device) observer.onRequest?.(node, requestId, operation, args);
  };
}

/** A device's answer to a node's request; `error` in words. */
export type DeviceAnswer = { value: unknown } | { error: string };
