import { showNumber } from '../../base/show-number.ts';
import type { Interception } from '../network/interceptor.ts';
import type { Rpc } from '../network/rpc.ts';
import type { FaultKind } from './fault.ts';

export interface Duplicate extends Pick<Rpc, 'fromIncarnation' | 'senderRpcId' | 'method' | 'args'> {
  kind: 'duplicate';
  from: number;
  to: number;
  /** The time at which the original was sent. */
  sentAtMs: number;
}

/** Delivers an earlier request once more, at once: the copy overtakes whatever is in flight. */
export const duplicate: FaultKind<Duplicate> = {
  describe: ({ from, to, method, sentAtMs }, name) =>
    `deliver a duplicate of the ${method} request that ${name(from)} sent to ${name(to)} at ${Math.round(sentAtMs)} ms`,
  groups: ({ from }) => [[from]],
  inject: (fault, world) =>
    world.network.deliverCopy({ ...fault, from: world.node(fault.from), to: world.node(fault.to) }),
};

export interface Intercept extends Interception {
  kind: 'intercept';
}

/** Drops, delays or duplicates the next messages of some RPCs. A `release` delivers the delayed ones and the copies. */
export const intercept: FaultKind<Intercept> = {
  describe({ action, direction, callers, callees, method, probability, count }, name) {
    const [from, to] = direction === 'request' ? [callers, callees] : [callees, callers];
    const plural = direction === 'request' ? 'requests' : 'replies';
    const noun = `${method === undefined ? '' : `${method} `}${count === 1 ? direction : plural}`;
    const share = probability === undefined ? '' : `${showNumber(100 * probability)} % of `;
    const which = share === '' ? `the next ${count === 1 ? '' : `${count} `}` : `${share}the `;
    const each = share === '' && method === undefined ? ' of each RPC method' : '';
    return `${action} ${which}${noun}${each} from ${from.map(name).join(', ')} to ${to.map(name).join(', ')}`;
  },
  groups: ({ direction, callers, callees }) => [direction === 'request' ? callers : callees],
  inject: (fault, world) => world.network.interceptor.add(fault),
};

export interface Release {
  kind: 'release';
  /** The receivers. Absent: all nodes, and no message is intercepted any more. */
  to?: readonly number[];
}

/** Delivers the messages that an `intercept` has delayed or duplicated. */
export const release: FaultKind<Release> = {
  describe: ({ to }, name) =>
    to === undefined
      ? 'deliver all delayed and duplicated messages'
      : `deliver the delayed and duplicated messages to ${to.map(name).join(', ')}`,
  groups: ({ to }) => (to === undefined ? [] : [to]),
  isRepair: () => true,
  inject: ({ to }, world) => world.network.interceptor.release(to),
};

export interface Filter {
  kind: 'filter';
  /** The number that the interceptor has given to the filter. */
  id: number;
  action: 'drop' | 'hold';
  /** The chosen messages in words: `replies from server 1`. */
  messages: string;
  /** The nodes that the filter names. */
  nodes: readonly number[];
  /** false: the filter ends, and the messages that it holds are delivered. */
  isOn: boolean;
}

const ENDS = { drop: 'stop dropping', hold: 'release' } as const;

/** Drops or holds the messages that a user's scenario chooses. A fault is data, so the interceptor keeps the predicate. */
export const filter: FaultKind<Filter> = {
  describe: ({ action, messages, isOn }) => `${isOn ? action : ENDS[action]} ${messages}`,
  groups: ({ nodes }) => (nodes.length === 0 ? [] : [nodes]),
  isRepair: ({ isOn }) => !isOn,
  inject: ({ id, isOn }, world) => world.network.interceptor.switchFilter(id, isOn),
};
