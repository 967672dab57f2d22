import { groupsOf } from '../../base/group-by.ts';
import { key2shard as olderKey2shard } from '../../sdk/shardkv.ts';
import { key2shard } from '../../sdk/shardkv1.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { fieldsOf, shapeOf } from '../own-code/variable.ts';
import { hasVariables } from '../record/completeness.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import { type Attempts, attemptsOf, groupName, pendingOf, type Request, requestsOf } from '../record/requests.ts';
import { serviceChanges } from '../trail/holdings.ts';
import { isHeard, pendingCalls } from '../waits/call-waits.ts';
import { leftOverOf } from '../waits/explain-stall.ts';
import { liveGroups } from '../waits/group.ts';
import { eventBeforeEnd, lastFault, msAt, PATIENCE_MS } from '../waits/wait.ts';
import type { Path } from './find-variables.ts';
import { type Announced, announcedIn, onlyAsks, serverGroupsOf } from './shard-groups.ts';
import { type Configuration, type ShardStates, shardVariablesIn } from './shard-states.ts';

/** RPCs of one method to one group. `last` is the last one that has got a real answer, or else the last one. */
export interface Repeated {
  last: Request;
  /** False if they have failed, or followers have only sent them on. */
  isAnswered: boolean;
}

export interface StandingGroup {
  /** Its leader, or else the server that has applied most. Of a group that is down, it is the last leader. */
  node: number;
  /** The end of the record, or of that server. */
  endMs: number;
  status: 'led' | 'leaderless' | 'down';
  gid: string | undefined;
  /** The last entry of its leader, if that is of an earlier term and not committed. */
  leftOver: { index: number; term: number } | undefined;
  configurations: readonly Configuration[];
  tables: readonly ShardStates[];
  /** Its RPCs to other groups of the store, and those to the controller. */
  repeats: Repeated | undefined;
  polls: Repeated | undefined;
}

export interface StandingClient {
  operation: Attempts;
  shard: number | undefined;
  repeats: Repeated | undefined;
}

/** A sharded store at the end of the record of a hang. */
export interface Standstill {
  controller: readonly Announced[];
  groups: readonly StandingGroup[];
  /** The clerk that the failure names, and a controller that moves shards. */
  clients: readonly StandingClient[];
}

/** The RPCs of the last moments are looked at. If there are too few, as when each takes seconds to fail, earlier ones count. */
const WINDOWS_MS = [3_000, 15_000] as const;
/** A test shuts a group down about a second after it has left. A correct one has handed its shards over in half that time. */
const BEFORE_STOP_MS = 500;
const TIMES_MIN = 3;
const END = Number.POSITIVE_INFINITY;

/** Undefined unless the run has shards, and a client waits. @param named the operation that the failure names. */
export function standstillOf(run: RecordedRun, code: ParsedCode, named: Attempts | undefined): Standstill | undefined {
  const announced = announcedIn(run);
  const [first] = announced;
  const recent = eventBeforeEnd(run, PATIENCE_MS);
  // In our own tests, a controller is no client. One that the test has cut off waits rightly.
  const ofControllers = pendingCalls(run)
    .flatMap(({ node, event, call }): Attempts[] => {
      if (call === undefined || run.isClient(node) || !onlyAsks(run, node)) return [];
      return [
        {
          node,
          ...call,
          call: event,
          requests: requestsOf(run).filter(({ from, sent }) => from === node && sent >= event),
        },
      ];
    })
    .sort((a, b) => Number(isHeard(run, b.node)) - Number(isHeard(run, a.node)));
  const pending = [...pendingOf(run).filter(({ call }) => call <= recent), ...ofControllers];
  if (first === undefined || pending.length === 0) return undefined;
  const isController = (node: number) => groupName(run, node) === groupName(run, first.node);
  const isOwn = writtenByService(run, code);
  const all = serverGroupsOf(run).map((servers): StandingGroup => {
    const { node, status } = spokesmanOf(run, servers);
    const root = code.variables.at(node, END);
    const isKnown = hasVariables(run, node, run.record.steps.at(-1)?.event ?? 0);
    const sent = requestsOf(run).filter(({ from }) => servers.includes(from));
    const { atMs: endMs = run.record.endMs } =
      status === 'down' ? (run.changesOf(node).findLast(({ isUp }, at, all) => !isUp && all[at - 1]?.isUp) ?? {}) : {};
    const live = liveGroups(run).find(({ leader }) => leader === node);
    return {
      node,
      status,
      endMs,
      leftOver: live && leftOverOf(live, node),
      // The handouts give a server this field.
      gid: run.record.original
        ? fieldsOf(root).find(([path]) => path.at(-1) === '.gid')?.[1].text
        : /\d+/.exec(run.name(node))?.[0],
      ...shardVariablesIn(root, first.owners.length, (path) => isKnown && isOwn(path)),
      repeats: repeatedIn(
        run,
        sent.filter(({ to }) => !isController(to)),
        endMs,
      ),
      polls: repeatedIn(
        run,
        sent.filter(({ to }) => isController(to)),
        endMs,
      ),
    };
  });
  const groups = all.filter(({ node }) => !isController(node));
  const keyOf = ({ args }: Attempts) => [run.value(args)].flat()[0];
  const isOfClerk = ({ method }: Attempts) => /^(get|put|append)$/.test(method);
  const clients = groupsOf(pending, isOfClerk).map((alike): StandingClient => {
    const operation = alike.find((each) => each === named) ?? alike[0];
    const { requests } = operation;
    return {
      operation,
      shard: isOfClerk(operation)
        ? (first.key === undefined ? olderKey2shard : key2shard)(String(keyOf(operation)))
        : undefined,
      repeats:
        repeatedIn(
          run,
          requests.filter(({ to }) => !isController(to)),
        ) ?? repeatedIn(run, requests),
    };
  });
  // The controller may have a configuration for which nobody has asked.
  const [held] = all.find(({ node }) => isController(node))?.configurations ?? [];
  const num = Number(held?.num.text);
  const controller = held && num > first.num ? [{ ...first, num, owners: held.owners.map(Number) }] : announced;
  return groups.length > 0 ? { controller, groups, clients } : undefined;
}

/** Has a client's call been open for long, and for longer than any other call has taken? */
export function hasHangingCall(run: RecordedRun): boolean {
  const msOf = ({ call, end = END }: Attempts) => msAt(run, end) - msAt(run, call);
  const longest = attemptsOf(run).reduce((most, each) => Math.max(most, each.end ? msOf(each) : 0), PATIENCE_MS);
  return pendingOf(run).some((each) => msOf(each) > longest);
}

function spokesmanOf(run: RecordedRun, servers: readonly number[]): Pick<StandingGroup, 'node' | 'status'> {
  const up = servers.filter((node) => run.statusAt(node, END).isUp);
  const roleOf = (node: number) => run.statusAt(node, END).role;
  const [leader] = up.filter((node) => roleOf(node)?.isLeader).sort((a, b) => roleOf(b)!.term - roleOf(a)!.term);
  const [furthest = 0] = (up.length > 0 ? up : servers).toSorted(
    (a, b) => run.appliedAt(b, END) - run.appliedAt(a, END),
  );
  const lastLeader = run.record.steps.findLast(({ node, role }) => role?.isLeader && servers.includes(node))?.node;
  if (up.length === 0) return { node: lastLeader ?? furthest, status: 'down' };
  return { node: leader ?? furthest, status: leader === undefined ? 'leaderless' : 'led' };
}

/** Tells the variables that some server's service has changed after its start, and those around and within them. */
function writtenByService(run: RecordedRun, code: ParsedCode): (path: Path) => boolean {
  const steps = run.record.steps.filter(({ told, node }) => told !== 'boot' && !run.isClient(node));
  const shapes = [...new Set(steps.flatMap((step) => serviceChanges(code, step).map(([path]) => shapeOf(path))))];
  return (path) => shapes.some((shape) => shape.startsWith(shapeOf(path)) || shapeOf(path).startsWith(shape));
}

/** The RPC that still goes on at the end: one that is sent again and again, or one whose handler has not replied. */
function repeatedIn(
  run: RecordedRun,
  requests: readonly Request[],
  endMs: number = run.record.endMs,
): Repeated | undefined {
  const downMs = run.record.endMs - endMs;
  const [near = 0, far = 0] = WINDOWS_MS.map((ms) =>
    downMs > 0 ? eventBeforeEnd(run, downMs + BEFORE_STOP_MS) : Math.max(lastFault(run), eventBeforeEnd(run, ms)),
  );
  const recent = eventBeforeEnd(run, PATIENCE_MS);
  const isOpen = ({ returned, failed }: Request) => (returned ?? failed) === undefined;
  const isStuck = (each: Request) =>
    isOpen(each) &&
    each.replied === undefined &&
    (each.arrived ?? END) < recent &&
    !run.record.stops.some(({ node, event }) => [each.from, each.to].includes(node) && event >= each.sent);
  const stuck = requests.findLast(isStuck);
  const series = groupsOf(
    requests.filter(({ sent, isCopy }) => sent > far && !isCopy),
    ({ method, to }) => `${method} ${groupName(run, to)}`,
  ).filter((alike) => alike.length >= TIMES_MIN && alike.some((each) => each.sent > near || isOpen(each)));
  const found = series.flatMap((alike): Repeated[] => {
    const ended = alike.filter((each) => !isOpen(each));
    const answered = ended.filter(({ returned, sent }) => returned !== undefined && sent > near);
    const ofLeader = answered.filter(({ to, replied = 0 }) => run.statusAt(to, replied).role?.isLeader);
    // A handler may refuse a shard before it asks whether its server leads.
    const real =
      ofLeader.length > 0
        ? ofLeader
        : answered.filter(({ value = -1 }) => !/leader/i.test(run.record.texts[value] ?? ''));
    // The statements of a step with a single reply are those of that request.
    const isAlone = ({ replied, value }: Request) =>
      run.step(replied)?.replies?.length === 1 && value === real.at(-1)?.value;
    const last = real.findLast(isAlone) ?? real.at(-1) ?? answered.at(-1) ?? ended.at(-1);
    // One round of a group's servers is no repetition.
    return last && (real.length > 1 || alike.length >= 2 * TIMES_MIN || last.returned === undefined)
      ? [{ last, isAnswered: real.length > 0 }]
      : [];
  });
  const refused = found.find(({ last, isAnswered }) => isAnswered && last.err !== 'OK');
  return refused ?? (stuck && { last: stuck, isAnswered: false }) ?? found[0];
}
