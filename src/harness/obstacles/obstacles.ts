import { FaultInjector } from '../faults/injector.ts';
import type { AnyFault } from '../faults/registry.ts';
import { isPoor, USUAL_QUALITY } from '../network/link.ts';
import type { SimNode } from '../nodes/sim-node.ts';
import type { World } from '../world.ts';
import { isPaused, majorityOf, reaches } from './majority.ts';
import type { Replicas } from './replicas.ts';

/**
 * The ways in which faults can keep correct code waiting. Skewed clocks are not among them, since they get a repeat of their own.
 *
 * - `minority`: some servers of a group are down or cut off, and the others are a connected majority.
 * - `staleServer`: the same, but a caller can still get stuck at one of the servers that are cut off.
 * - `partialPartition`: within a group, a link works in only one direction, or the sides overlap.
 * - `outage`: a group has no connected majority.
 * - `cutLink`: a link of a client, or between two groups, is cut.
 * - `poorLink`: a link is slow, or holds back or duplicates requests.
 */
export type ObstacleKind =
  | 'minority'
  | 'staleServer'
  | 'partialPartition'
  | 'outage'
  | 'cutLink'
  | 'poorLink'
  | 'unreliableNetwork'
  | 'interceptedMessages'
  | 'pause';

/** Some faults that are in force. */
export interface Obstacle {
  kind: ObstacleKind;
  /** A clause: `messages from clerk 0 to server 1 are lost`. */
  text: string;
  /** The nodes that the clause names. */
  nodes: readonly SimNode[];
  repairs: readonly AnyFault[];
  /** Present if the faults are within this group. */
  group?: Replicas;
}

/** The faults in force. They are read from the state of the world, because a schedule does not tell which of them have ended. */
export function obstaclesIn(world: World): Obstacle[] {
  const { network, nodes } = world;
  const obstacles = [...[...world.groups].flatMap((group) => inGroup(world, group) ?? []), ...onLinks(world)];
  if (!network.isReliable || network.isReorderingReplies) {
    const repair = { kind: 'network-mode', isReliable: true, isReorderingReplies: false } as const;
    obstacles.push({ kind: 'unreliableNetwork', text: 'the network is unreliable', nodes: [], repairs: [repair] });
  }
  if (network.interceptor.isActive) {
    const text = 'some messages are dropped or delayed';
    obstacles.push({ kind: 'interceptedMessages', text, nodes: [], repairs: [{ kind: 'release' }] });
  }
  for (const node of nodes.filter(isPaused)) {
    const repair = { kind: 'pause', node: node.id, isPaused: false } as const;
    obstacles.push({ kind: 'pause', text: `${node.spec.name} is paused`, nodes: [node], repairs: [repair] });
  }
  return obstacles;
}

/** No fault begins afterwards. */
export function endObstacles(
  world: World,
  obstacles: readonly Pick<Obstacle, 'repairs' | 'group'>[],
  faults = new FaultInjector(world),
): void {
  faults.mayOmit = () => false;
  for (const { group, repairs } of obstacles) {
    group?.connectAll();
    for (const repair of repairs) faults.inject(repair);
  }
  world.isFaultFree = true;
}

function inGroup(world: World, group: Replicas): Obstacle | undefined {
  const { servers } = group;
  const running = servers.filter(({ isAlive }) => isAlive);
  const down = servers.filter(({ isAlive }) => !isAlive);
  const sides = running.map((server) => running.filter((other) => reaches(world, server, other)));
  if (down.length === 0 && sides.every(({ length }) => length === servers.length)) return undefined;
  const ids = servers.map(({ id }) => id);
  const repairs: AnyFault[] = [
    { kind: 'cut', from: ids, to: ids, isCut: false },
    ...down.map(({ id }) => ({ kind: 'restart', node: id }) as const),
  ];
  const majority = majorityOf(world, servers);
  if (majority.length === 0) {
    const text = `no majority of ${namesOf(servers)} is running and connected`;
    return { kind: 'outage', text, nodes: servers, repairs, group };
  }
  if (running.some((from) => running.some((to) => isPartial(world, from, to, running)))) {
    const text = `some links between ${namesOf(running)} are cut, at least in one direction`;
    return { kind: 'partialPartition', text, nodes: running, repairs, group };
  }
  const away = servers.filter((server) => !majority.includes(server));
  const isStale = away.some((server) => server.isAlive && mayHoldUpCaller(world, server, majority, servers));
  const text = `${namesOf(away)} ${away.length === 1 ? 'is' : 'are'} down or cut off from the majority`;
  return { kind: isStale ? 'staleServer' : 'minority', text, nodes: away, repairs, group };
}

function isPartial(world: World, from: SimNode, to: SimNode, running: readonly SimNode[]): boolean {
  if (reaches(world, from, to))
    return running.some((other) => reaches(world, from, other) !== reaches(world, to, other));
  const { isEnabled, isCut } = world.network.link(from.id, to.id);
  return isEnabled && !isCut;
}

/** A leader in a minority may keep a request for as long as it believes that it leads. */
function mayHoldUpCaller(
  world: World,
  server: SimNode,
  majority: readonly SimNode[],
  servers: readonly SimNode[],
): boolean {
  const callers = [...world.pendingCalls.map(({ node }) => node), ...world.network.callersWaitingFor(server)];
  return callers.some(
    (caller) =>
      !servers.includes(caller) &&
      reaches(world, caller, server) &&
      majority.some((each) => reaches(world, caller, each)),
  );
}

function onLinks(world: World): Obstacle[] {
  const groups = [...world.groups];
  const away = groups.flatMap(({ servers }) => {
    const majority = majorityOf(world, servers);
    return majority.length === 0 ? [] : servers.filter((server) => !majority.includes(server));
  });
  const pairs = world.nodes.flatMap((from) => world.nodes.filter((to) => to !== from).map((to) => [from, to] as const));
  const cut = pairs.filter(([from, to]) => {
    const { isEnabled, isCut } = world.network.link(from.id, to.id);
    if (isEnabled && !isCut) return false;
    // Nobody needs a link to a minority, and the links within a group are its own obstacle.
    const isNeeded = [from, to].every((node) => !away.includes(node) && (node.isAlive || !node.spec.isClient));
    return isNeeded && !groups.some(({ servers }) => servers.includes(from) && servers.includes(to));
  });
  const poor = pairs.filter(([from, to]) => from.isAlive && to.isAlive && isPoor(world.network.link(from.id, to.id)));
  const ways = (list: typeof pairs) => {
    const senders = new Set(list.map(([from]) => from));
    const receivers = new Set(list.map(([, to]) => to));
    const isMutual = senders.size === receivers.size && [...senders].every((node) => receivers.has(node));
    const named = pairs.filter(([from, to]) => senders.has(from) && receivers.has(to));
    const messages = named.length === list.length ? 'messages' : 'messages on some links';
    if (isMutual) return `${messages} between ${namesOf([...senders])}`;
    return `${messages} from ${namesOf([...senders])} to ${namesOf([...receivers])}`;
  };
  const links = poor.map(([from, to]) => world.network.link(from.id, to.id));
  const harms = [
    ...(links.some(({ latencyMs, holdProbability }) => latencyMs !== undefined || holdProbability > 0)
      ? ['delayed']
      : []),
    ...(links.some(({ duplicateProbability }) => duplicateProbability > 0) ? ['duplicated'] : []),
  ];
  const obstacles: Obstacle[] = [
    {
      kind: 'cutLink',
      text: `${ways(cut)} are lost`,
      nodes: [...new Set(cut.flat())],
      repairs: cut.flatMap(([from, to]): AnyFault[] => [
        { kind: 'reconnect', node: from.id, to: [to.id], isPartial: true },
        { kind: 'cut', from: [from.id], to: [to.id], isCut: false },
      ]),
    },
    {
      kind: 'poorLink',
      text: `${ways(poor)} are ${harms.join(' or ')}`,
      nodes: [...new Set(poor.flat())],
      repairs: poor.map(([from, to]) => ({
        kind: 'link-quality',
        from: [from.id],
        to: [to.id],
        change: USUAL_QUALITY,
      })),
    },
  ];
  return obstacles.filter(({ repairs }) => repairs.length > 0);
}

function namesOf(nodes: readonly SimNode[]): string {
  return [...new Set(nodes)].map(({ spec }) => spec.name).join(', ');
}
