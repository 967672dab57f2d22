import { uniqueBy } from '../../base/group-by.ts';
import type { Variable } from '../own-code/variable.ts';
import { nameOf } from '../record/describe-step.ts';
import { groupName, type Request } from '../record/requests.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { type Stmt, subtreeOf } from '../source/syntax.ts';
import { groupLabel } from '../store/shard-groups.ts';
import { fieldOf } from '../store/shard-states.ts';
import type { StandingClient, StandingGroup, Standstill } from '../store/standstill.ts';
import { QUEUED_MS_MAX } from '../trail/holdings.ts';
import { eventBeforeEnd, PATIENCE_MS, timeOf } from '../waits/wait.ts';
import type { Passage } from './passage.ts';
import {
  leavesEarly,
  mentions,
  refusalOf,
  serviceLinesIn,
  withGuards,
  withPredicate,
  writerOf,
} from './service-lines.ts';

/** With these replies of the handouts, a clerk should return. */
export const FINAL = /^(OK|ErrNoKey|ErrVersion|ErrMaybe)$/;

/** True if the very group that the controller names refuses a client. Its loop is then beside the point. */
export function onlyRetries(
  { run }: Trace,
  { controller, groups }: Standstill,
  { shard, repeats }: StandingClient,
): boolean {
  if (!repeats?.isAnswered || shard === undefined || FINAL.test(String(repeats.last.err))) return false;
  const { gid } = groups.find(({ node }) => groupName(run, node) === groupName(run, repeats.last.to)) ?? {};
  return gid === undefined || controller.some(({ owners }) => String(owners[shard]) === gid);
}

/** The lines behind the rows of the groups. The group that is furthest behind comes first, because others may wait for it. */
export function ofStandstill(trace: Trace, { controller, groups, clients }: Standstill): Passage[] {
  const { run } = trace;
  const latest = Math.max(...controller.map(({ num }) => num));
  const numberOf = ({ configurations }: StandingGroup) => Number(configurations[0]?.num.text ?? latest);
  const led = groups.filter(({ status }) => status === 'led').sort((a, b) => numberOf(a) - numberOf(b));
  // A record may not tell who leads.
  const answering = run.hasRoles ? led : groups.filter(({ status }) => status !== 'down');
  const receiverOf = ({ to }: Request) => answering.find(({ node }) => groupName(run, node) === groupName(run, to));
  const ofAnswer = (request: Request) =>
    refusalOf(trace, request, `${groupLabel(run, request.to)} answers ${nameOf(request)} here`);
  const ofGroup = (group: StandingGroup): Passage[] => {
    const { repeats, polls } = group;
    if (repeats?.isAnswered && repeats.last.err !== 'OK')
      return [
        ...ofAnswer(repeats.last),
        ...ofReaction(trace, repeats.last).map((each): Passage => ({ ...each, isAside: true })),
      ];
    if (repeats?.isAnswered)
      return [...ofLastEntry(trace, group), ...ofAnswer(repeats.last), ...ofReaction(trace, repeats.last)];
    if (repeats) return ofReaction(trace, repeats.last);
    if (numberOf(group) >= latest) return [];
    return [...ofLastEntry(trace, group), ...ofIdle(trace, group), ...(polls ? ofReaction(trace, polls.last) : [])];
  };
  // A group may have been shut down before it has handed its shards over. Those that left long ago are further behind.
  const missed = groups.filter(
    (group) =>
      group.status === 'down' &&
      numberOf(group) >= Math.min(...led.map(numberOf)) - 1 &&
      led.every(({ repeats }) => !repeats?.isAnswered),
  );
  // Of groups in one configuration, one that repeats an RPC has more to show than one that waits for it.
  const inOrder = [...led, ...missed].sort(
    (a, b) => numberOf(a) - numberOf(b) || Number(!a.repeats) - Number(!b.repeats),
  );
  const ofClients = clients
    .toSorted((a, b) => Number(a.shard !== undefined) - Number(b.shard !== undefined))
    .flatMap(({ repeats, shard = repeats?.last.shard ?? -1 }) => {
      const group = repeats?.isAnswered ? receiverOf(repeats.last) : undefined;
      return repeats && group
        ? [
            ...ofAnswer(repeats.last),
            ...ofLastChanges(trace, group, shard),
            ...(group.repeats ? [] : ofIdle(trace, group)),
          ]
        : [];
    });
  const all = [...inOrder.flatMap(ofGroup), ...ofClients].sort(
    (a, b) => Number(a.isAside ?? 0) - Number(b.isAside ?? 0),
  );
  return uniqueBy(all, ({ subjects: [{ file, line }] }) => `${file}:${line}`);
}

/** The statements that name a group's configuration or the states of its shards. */
function stateStmts({ program }: Trace, { tables, configurations }: StandingGroup): Set<Stmt> {
  const names = [...tables, ...configurations].map(({ path }) => fieldOf(path));
  return new Set(program.stmts.filter((stmt) => names.some((name) => mentions(stmt, name))));
}

/** The condition on the group's state at which its last entry has ended, in a function that can change that state. */
function ofLastEntry(trace: Trace, group: StandingGroup): Passage[] {
  const { run } = trace;
  const stmts = stateStmts(trace, group);
  const writers = [...stmts].filter(({ assignments }) => assignments.some(({ target }) => target.kind !== 'name'));
  // A follower runs no background loop, and handles few requests.
  const isFollower = (node: number) => node !== group.node && groupName(run, node) === groupName(run, group.node);
  const steps = run.record.steps.filter(({ node }) => isFollower(node));
  const isOfClerk = (command: number) => /"(get|put|append)"/i.test(run.record.texts[command] ?? '');
  const applied = steps.findLast(({ applies }) => applies?.every(({ command }) => !isOfClerk(command)));
  if (applied === undefined) return [];
  const isDeciding = ({ stmt }: Execution) =>
    stmt.kind === 'if' && stmts.has(stmt) && writers.some(({ func }) => func === stmt.func);
  // A service with a queue executes the entry in a later step.
  const since = steps.filter(
    ({ node, event, atMs }) => node === applied.node && event >= applied.event && atMs < applied.atMs + QUEUED_MS_MAX,
  );
  const step = since.find((each) => each.changes && serviceLinesIn(trace, each).some(isDeciding));
  const condition = serviceLinesIn(trace, step).findLast(isDeciding);
  if (condition === undefined) return [];
  const lead = `${run.name(applied.node)} runs this at ${timeOf(run, condition.step.event)}`;
  return withPredicate(trace, condition, { lead });
}

/** The last condition that the sender of an RPC has checked when that ended. */
function ofReaction(trace: Trace, request: Request): Passage[] {
  const { run } = trace;
  const step = run.step(request.returned ?? request.failed);
  const condition = serviceLinesIn(trace, step?.mayBeLate ? undefined : step).findLast(
    ({ stmt }) => stmt.kind === 'if',
  );
  return condition
    ? withPredicate(trace, condition, {
        lead: `${groupLabel(run, request.from)} runs this after its ${nameOf(request)}`,
      })
    : [];
}

/** The conditions on the group's state at which its leader's background loops turn back. Only timers wake these loops. */
function ofIdle(trace: Trace, group: StandingGroup): Passage[] {
  const { run, program } = trace;
  const since = eventBeforeEnd(run, run.record.endMs - group.endMs + PATIENCE_MS / 2);
  const stmts = stateStmts(trace, group);
  const woken = trace.stepsOf(group.node).filter(({ event, told }) => event > since && told === 'timer');
  const isOnState = ({ stmt }: Execution) =>
    stmts.has(stmt) ||
    program
      .callsIn(stmt)
      .some((call) => program.calleesOf(stmt, call).some((func) => func.stmts.some((each) => stmts.has(each))));
  const turnsBack = ({ stmt, outcome }: Execution) =>
    stmt.kind === 'if' &&
    (outcome ||
      (!leavesEarly(stmt) && stmt.children.flatMap(subtreeOf).some((each) => program.callsIn(each).length > 0)));
  const conditions = uniqueBy(woken.toReversed(), ({ ran }) => ran).flatMap((step) =>
    serviceLinesIn(trace, step).filter((each) => turnsBack(each) && isOnState(each)),
  );
  return uniqueBy(conditions, ({ stmt }) => stmt.func)
    .sort((a, b) => Number(b.outcome) - Number(a.outcome))
    .slice(0, 2)
    .flatMap((each) =>
      withPredicate(trace, each, {
        lead: `${groupLabel(run, group.node)} checks this at ${timeOf(run, each.step.event)}`,
      }),
    );
}

/** The last changes of a shard's state and of the group's configuration, the later one first. A restore is neither. */
function ofLastChanges(trace: Trace, { node, tables, configurations }: StandingGroup, shard: number): Passage[] {
  const { run } = trace;
  const variables: { name: string; variable: Variable | undefined }[] = [
    ...tables.map(({ path, states }) => ({ name: `${fieldOf(path)}[${shard}]`, variable: states.get(shard) })),
    ...configurations.slice(0, 1).map(({ path, num }) => ({
      name: configurations.length > 1 ? fieldOf(path) : 'its configuration',
      variable: num,
    })),
  ];
  return variables
    .flatMap(({ name, variable }) =>
      variable ? { name, ...variable.writer, step: run.step(variable.writer.event) } : [],
    )
    .filter(({ step }) => step?.told !== 'boot' && !step?.installs)
    .sort((a, b) => b.event - a.event)
    .flatMap((each) =>
      withGuards(
        trace,
        writerOf(trace, [each]),
        `${run.name(node)} last set ${each.name} at ${timeOf(run, each.event)}`,
      ),
    );
}
