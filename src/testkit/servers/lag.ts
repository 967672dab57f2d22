import { groupsOf } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { type Evidence, evidence } from '../lab-test/failure.ts';
import type { Lag } from '../lab-test/lab-test.ts';
import type { Refusals } from './refusals.ts';
import type { ServerGroup } from './server-group.ts';

/** Fewer refusals belong to every election and every conflict of logs. */
const REFUSALS_MIN = 5;
/** A follower may apply an entry one heartbeat after its leader. */
const RECENT_MS = 300;

interface Progress {
  server: SimNode;
  index: number;
  atMs: number;
  event: number;
  refusals: Refusals | undefined;
}

/**
 * Tells who has fallen behind in a group that does not get on.
 *
 * @returns undefined when the harness does not see what the group applies.
 */
export function lagOf(group: ServerGroup): Lag | undefined {
  const servers = group.servers.flatMap((server): Progress[] => {
    const progress = group.log.progressOf(server);
    const refusals = group.watch.refusals.of(server);
    return progress === undefined
      ? []
      : [{ server, ...progress, refusals: (refusals?.count ?? 0) < REFUSALS_MIN ? undefined : refusals }];
  });
  if (servers.length === 0) return undefined;
  const restored = servers.filter(({ server }) => group.log.isInDoubt(server));
  const placed = servers.filter((each) => !restored.includes(each));
  const furthest = Math.max(0, ...placed.map(({ index }) => index));
  const ahead = placed.filter(({ index }) => index === furthest);
  const behind = placed.filter(({ index }) => index < furthest);
  const parts = [
    ...(furthest === 0 ? [] : [describeFurthest(ahead, behind.length === 0)]),
    ...groupsOf(behind, (one) => describeBehind(group, one, 1)).map(
      (alike) => `${namesOf(alike)} ${describeBehind(group, alike[0], alike.length)}`,
    ),
    ...restored.map(
      ({ server, atMs }) =>
        `${server.spec.name} has applied nothing since it restarted from a snapshot at ${seconds(atMs)}`,
    ),
    ...describeRefusals(servers),
  ];
  if (parts.length === 0) return undefined;
  return { text: parts.join('; '), evidence: refusalEvidence(servers) ?? lastApply(behind[0] ?? ahead[0]) };
}

/** The same for several groups, of which only those are told that refuse something or have fallen apart. */
export function lagOfGroups(groups: readonly ServerGroup[]): Lag | undefined {
  const lags = groups.flatMap((group) => {
    const placed = group.servers.filter((server) => !group.log.isInDoubt(server));
    const all = placed.flatMap((server) => group.log.progressOf(server) ?? []);
    // A group that is busy with other work, as a controller is with queries, always has a follower that is a little behind.
    const isApart = all.some(
      ({ index, atMs }) => group.world.nowMs - atMs >= RECENT_MS && all.some((other) => other.index > index),
    );
    const isRefusing = group.servers.some((server) => (group.watch.refusals.of(server)?.count ?? 0) >= REFUSALS_MIN);
    const lag = isApart || isRefusing ? lagOf(group) : undefined;
    return lag === undefined ? [] : [lag];
  });
  const [first] = lags;
  return first && { text: lags.map(({ text }) => text).join('\n'), evidence: first.evidence };
}

function describeFurthest(servers: readonly Progress[], isEverybody: boolean): string {
  const has = servers.length === 1 ? 'has' : 'have';
  const lastMs = Math.max(...servers.map(({ atMs }) => atMs));
  const since = isEverybody ? `, and nothing since ${seconds(lastMs)}` : '';
  return `${namesOf(servers)} ${has} applied up to index ${servers[0]?.index}${since}`;
}

/** @param count the number of servers that the words are about. */
function describeBehind(group: ServerGroup, { server, index, atMs }: Progress, count: number): string {
  const [has, is] = count === 1 ? ['has', 'is'] : ['have', 'are'];
  if (index > 0 && server.isAlive && group.world.nowMs - atMs < RECENT_MS) return `${has} applied up to index ${index}`;
  const stopped =
    index === 0
      ? `${has} applied nothing since ${seconds(atMs)}`
      : `stopped applying after index ${index}, at ${seconds(atMs)}`;
  if (!server.isAlive) return `${stopped}, and ${is} down`;
  return group.isConnected(server) ? stopped : `${stopped}, and ${is} disconnected`;
}

/** One clause for each method that was refused. */
function describeRefusals(servers: readonly Progress[]): string[] {
  return ['AppendEntries', 'RequestVote'].flatMap((method) => {
    const refusing = servers.filter(({ refusals }) => refusals?.method === method);
    if (refusing.length === 0) return [];
    const count = refusing.reduce((sum, { refusals }) => sum + (refusals?.count ?? 0), 0);
    const sinceMs = Math.min(...refusing.map(({ refusals }) => refusals?.sinceMs ?? 0));
    const have = refusing.length === 1 ? 'has' : 'have';
    return [
      `${namesOf(refusing)} ${have} rejected ${showNumber(count)} ${method} RPCs, starting at ${seconds(sinceMs)}`,
    ];
  });
}

function lastApply(last: Progress | undefined): Evidence[] {
  if (last === undefined || last.index === 0) return [];
  const { server: node, event, index } = last;
  return [evidence('before', { node, event }, { kind: 'applies-last', index })];
}

/** The steps of the server that has refused most; undefined if none has refused much. */
function refusalEvidence(servers: readonly Progress[]): Evidence[] | undefined {
  const [most] = servers.toSorted((a, b) => (b.refusals?.count ?? 0) - (a.refusals?.count ?? 0));
  if (most?.refusals === undefined) return undefined;
  const { server: node, refusals } = most;
  const { method, same, from } = refusals;
  const isSame = same.count >= REFUSALS_MIN;
  const { count, firstIn } = isSame ? same : refusals;
  const firstFrom = isSame ? from : refusals.firstFrom;
  const asksAgain =
    !isSame || same.askedAgainIn === 0
      ? []
      : [
          evidence(
            'mistake',
            { node: from, event: same.askedAgainIn },
            { kind: 'sends-same-again', to: node.spec.name, rpc: method },
          ),
        ];
  return [
    evidence(
      asksAgain.length > 0 ? 'before' : 'consequence',
      { node, event: firstIn },
      { kind: 'rejects-first', rpc: method, from: firstFrom.spec.name, count },
    ),
    ...asksAgain,
    evidence(
      'consequence',
      { node, event: refusals.lastIn },
      { kind: 'rejects-again', rpc: method, isSame, from: from.spec.name, earlier: count - 1 },
    ),
  ];
}

function namesOf(servers: readonly Progress[]): string {
  const names = servers.map(({ server }) => server.spec.name);
  const numbers = names.map((name) => /^server (\d+)$/.exec(name)?.[1]);
  const isNumbered = names.length > 1 && numbers.every((number) => number !== undefined);
  const list = isNumbered ? numbers : names;
  const text = list.length < 2 ? list.join('') : `${list.slice(0, -1).join(', ')} and ${list.at(-1)}`;
  return isNumbered ? `servers ${text}` : text;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
