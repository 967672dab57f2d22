import { showNumber } from '../../base/show-number.ts';
import { type Link, ORDINARY_LINK } from '../network/link.ts';
import type { FaultKind } from './fault.ts';

export interface Isolate {
  kind: 'isolate';
  node: number;
  /** The nodes that the isolated node loses contact with. */
  from: readonly number[];
  /** True if these are only some of its peers. Its words then name them, because it still talks with the others. */
  isPartial: boolean;
}

/** Disables the node's ends to and from others (Go: `disconnect`). */
export const isolate: FaultKind<Isolate> = {
  describe: ({ node, from, isPartial }, name) =>
    `disconnect ${name(node)}${isPartial ? ` from ${othersIn(from, node).map(name).join(', ')}` : ''}`,
  groups: ({ node }) => [[node]],
  inject({ node, from }, world) {
    for (const other of from) {
      world.network.updateLink(node, other, { isEnabled: false });
      world.network.updateLink(other, node, { isEnabled: false });
    }
  },
};

export interface Reconnect {
  kind: 'reconnect';
  node: number;
  /** The nodes that the node finds contact with again. */
  to: readonly number[];
  /** True if it stays cut off from other peers that are connected. */
  isPartial: boolean;
}

/** Enables the node's ends to and from others (Go: `connect`). */
export const reconnect: FaultKind<Reconnect> = {
  describe: ({ node, to, isPartial }, name) =>
    `reconnect ${name(node)}${isPartial ? ` to ${othersIn(to, node).map(name).join(', ')}` : ''}`,
  groups: ({ node }) => [[node]],
  isRepair: () => true,
  inject({ node, to }, world) {
    for (const other of to) {
      world.network.updateLink(node, other, { isEnabled: true });
      world.network.updateLink(other, node, { isEnabled: true });
    }
  },
};

function othersIn(nodes: readonly number[], node: number): number[] {
  return nodes.filter((other) => other !== node);
}

export interface Mute {
  kind: 'mute';
  node: number;
  /** The nodes that the muted node's RPCs no longer reach. */
  to: readonly number[];
}

/**
 * Disables the node's ends to others, so that its own RPCs fail. The others' RPCs still reach the node, and it replies.
 */
export const mute: FaultKind<Mute> = {
  describe: ({ node, to }, name) => `drop all RPCs from ${name(node)} to ${to.map(name).join(', ')}`,
  groups: ({ node }) => [[node]],
  inject({ node, to }, world) {
    for (const other of to) world.network.updateLink(node, other, { isEnabled: false });
  },
};

export interface Cut {
  kind: 'cut';
  from: readonly number[];
  to: readonly number[];
  /** false: the direction works again. */
  isCut: boolean;
  /** Present on ordered channels, where the messages wait for the end of the cut. */
  onlyDelays?: true;
}

/** Loses every message in one direction: requests that way, and replies that way. The other direction works. */
export const cut: FaultKind<Cut> = {
  describe: ({ from, to, isCut, onlyDelays }, name) => {
    const verb = isCut ? (onlyDelays ? 'delay' : 'drop') : 'deliver';
    return `${verb} all messages from ${from.map(name).join(', ')} to ${to.map(name).join(', ')}`;
  },
  groups: ({ from }) => [from],
  isRepair: ({ isCut }) => !isCut,
  inject: ({ from, to, isCut }, world) => world.network.updateLinks(from, to, { isCut }),
};

export interface Partition {
  kind: 'partition';
  /** Nodes of one group reach each other and no node of another group; a single group heals. */
  groups: readonly (readonly number[])[];
}

/** Splits the named nodes into groups (Go: `partition`). Links to nodes that are not named stay as they are. */
export const partition: FaultKind<Partition> = {
  describe({ groups }, name) {
    const listed = (group: readonly number[]) => group.toSorted((a, b) => a - b).map(name);
    const sides = groups.map((group) => `{${listed(group).join(', ')}}`);
    return groups.length === 1 ? 'heal the partition' : `partition ${sides.join(' | ')}`;
  },
  groups: ({ groups }) => groups,
  isRepair: ({ groups }) => groups.length === 1,
  inject({ groups }, world) {
    for (const group of groups) {
      for (const from of group) {
        for (const other of groups) world.network.updateLinks([from], other, { isEnabled: group === other });
      }
    }
  },
};

export interface LinkQuality {
  kind: 'link-quality';
  from: readonly number[];
  to: readonly number[];
  /** The changed properties: latency, duplication, requests held back. */
  change: Partial<Omit<Link, 'isEnabled' | 'isCut'>>;
}

/** Makes links slower, or lets them duplicate requests or hold them back. */
export const linkQuality: FaultKind<LinkQuality> = {
  describe({ from, to, change }, name) {
    const [senders, receivers] = [from, to].map((nodes) => nodes.map(name).join(', '));
    const links = senders === receivers ? `among ${senders}` : `on the way from ${senders} to ${receivers}`;
    return `${formatChange(change)}, ${links}`;
  },
  groups: ({ from }) => [from],
  isRepair: ({ change }) =>
    Object.entries(change).every(
      ([name, value]) => String(value) === String(ORDINARY_LINK[name as keyof typeof change]),
    ),
  inject: ({ from, to, change }, world) => world.network.updateLinks(from, to, change),
};

function formatChange(change: LinkQuality['change']): string {
  const { latencyMs, duplicateProbability, duplicateDelayMs, holdProbability, holdDelayMs } = change;
  const clauses = [
    latencyMs !== undefined && `set a latency of ${formatRange(latencyMs)}`,
    duplicateProbability !== undefined && `repeat ${formatRequests(duplicateProbability, 'after', duplicateDelayMs)}`,
    holdProbability !== undefined && `delay ${formatRequests(holdProbability, 'for', holdDelayMs)}`,
  ];
  // The usual latency is undefined, so that such a change is empty in JSON.
  return clauses.filter(Boolean).join(' and ') || 'set the usual latency';
}

function formatRequests(
  probability: number,
  preposition: string,
  delayMs: readonly [number, number] | undefined,
): string {
  if (probability === 0) return 'no more requests';
  const share = probability === 1 ? 'all requests' : `${showNumber(100 * probability)} % of the requests`;
  return delayMs === undefined ? share : `${share} ${preposition} ${formatRange(delayMs)}`;
}

function formatRange([least, most]: readonly [number, number]): string {
  return `${least === most ? '' : `${showNumber(least)} to `}${showNumber(most)} ms`;
}

export interface NetworkMode {
  kind: 'network-mode';
  isReliable?: boolean;
  isReorderingReplies?: boolean;
}

/** Turns the switches of the whole network (Go: `Reliable`, `LongReordering`). */
export const networkMode: FaultKind<NetworkMode> = {
  describe({ isReliable, isReorderingReplies }) {
    const clauses = [
      isReliable === undefined ? [] : [`make the network ${isReliable ? 'reliable' : 'unreliable'}`],
      isReorderingReplies === undefined ? [] : [`${isReorderingReplies ? 'start' : 'stop'} delaying replies`],
    ];
    return clauses.flat().join(', ');
  },
  groups: () => [],
  isRepair: ({ isReliable = true, isReorderingReplies = false }) => isReliable && !isReorderingReplies,
  inject({ isReliable, isReorderingReplies }, { network }) {
    network.isReliable = isReliable ?? network.isReliable;
    network.isReorderingReplies = isReorderingReplies ?? network.isReorderingReplies;
  },
};
