import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Question } from '../obligations/question.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { showOperation } from '../record/describe-step.ts';
import { groupName } from '../record/requests.ts';
import type { Row } from '../record/row.ts';
import { timeOf } from '../record/row.ts';
import type { Table } from '../record/table.ts';
import { TABLE_ROWS_MAX } from '../record/table.ts';
import { onlyAsks, serverGroupsOf } from '../store/shard-groups.ts';
import { shardStateOf, shardVariablesOf } from '../store/shard-states.ts';
import type { Trail } from '../trail/trail.ts';
import { serverWaits } from './call-waits.ts';
import { announcedIn, describeSeries, untriedLeader } from './exchange.ts';
import { lastEventOf, lastFault, type Series, type Wait } from './wait.ts';

const OTHERS_MAX = 2;
const END = Number.POSITIVE_INFINITY;

type Fault = NonNullable<Question['faultsInForce']>[number];
const NO_FAULT: Fault = { text: 'none in force', nodes: [] };

/**
 * The waits of a service as its waiting client sees them: its last RPCs with the servers that have answered, the faults in force,
 * and the state of the server whose answer keeps it waiting. Undefined unless a client's call hangs.
 */
export function hangTableOf({ run, code, question, key, marks }: Trail, waits: readonly Wait[]): Table | undefined {
  const { step, series = [] } = waits.find(({ call, node }) => call && onlyAsks(run, node))?.call ?? {};
  if (step?.call === undefined) return undefined;
  const shard = key === undefined ? undefined : marks[1]?.slice(1, -1);
  const ofSeries = (each: Series): Row => {
    const { sent, returned, failed, value } = each.last;
    const owner = announcedIn(run, value)?.owners[Number(shard)];
    const text = describeSeries(run, [each]) + (owner === undefined ? '' : `; it gives shard ${shard} to gid ${owner}`);
    return { event: returned ?? failed ?? sent, node: step.node, text };
  };
  const ofServer = (node: number): Row => ({
    event: lastEventOf(run, node),
    node,
    text: [statusOf(run, node), code && shardStateOf(run, code, node)].filter(Boolean).join('; '),
  });

  const [first] = series;
  const answering = first === undefined || first.end === 'lost' ? [] : [first.last.to];
  const ofRaft = waits.filter(({ isOfRaft }) => isOfRaft);
  const others = [...(ofRaft.length > 0 ? ofRaft : serverWaits(run).slice(0, 1)), ...waits.filter(isLeftOver)];
  const inForce = question.faultsInForce ?? (run.record.original ? absentServers(run) : [NO_FAULT]);
  const faults = describeFaults(inForce, [step.node, ...series.map(({ last }) => last.to)]);
  const rows = [
    ...series.map(ofSeries),
    ...untriedLeaderRow(run, step, series),
    ...(faults === '' ? [] : [{ event: lastFault(run) || step.event, node: null, text: faults }]),
    ...answering.map(ofServer),
    ...(code ? otherGroups(run, code, series) : []).map(ofServer),
    ...others.slice(0, OTHERS_MAX).map(({ node, text }) => ({ event: lastEventOf(run, node), node, text })),
  ];
  const call = showOperation(run, step.call);
  const title = `${run.name(step.node)}’s ${call} of ${timeOf(run, step.event)}, still waiting at ${timeOf(run, END)}`;
  const isNamed = question.evidence.some(({ node, client }) => (client ?? node) === step.node);
  return { title, rows: rows.slice(-TABLE_ROWS_MAX), isOfEnd: true, showsFailure: isNamed };
}

function untriedLeaderRow(run: RecordedRun, { node, event }: RecordedStep, series: readonly Series[]): Row[] {
  const sent = run.record.messages.filter((each) => each.from === node && each.sent >= event);
  const [[first], leader] = [series, untriedLeader(run, series, sent)];
  if (first === undefined || leader === undefined) return [];
  return [{ event: first.last.sent, node, text: `has not tried ${run.name(leader)}, which leads` }];
}

/** The faults that concern the waiting client or its servers come first. */
export function describeFaults(faults: readonly Fault[], near: readonly number[]): string {
  const isNear = ({ nodes }: Fault) => Number(nodes.some((node) => near.includes(node)));
  return faults
    .toSorted((a, b) => isNear(b) - isNear(a))
    .map(({ text }) => text)
    .join('; ');
}

/** A leader that sits on an entry of an earlier term. */
function isLeftOver({ isOfRaft, criteria }: Wait): boolean {
  return !isOfRaft && criteria.some(({ effect }) => effect === 'propose');
}

function statusOf(run: RecordedRun, node: number): string {
  const { isUp, isCutOff, role } = run.statusAt(node, END);
  if (!isUp) return 'is down';
  const applied = run.appliedAt(node, END);
  const facts = [
    role === undefined ? 'is up' : role.isLeader ? `leads term ${role.term}` : 'does not lead',
    isCutOff && 'is cut off from its group',
    applied > 0 && `has applied index ${applied}`,
  ];
  return facts.filter(Boolean).join(', ');
}

/** The record of a course's test has its crashes and partitions, but not the state of its network. */
function absentServers(run: RecordedRun): Fault[] {
  return serverGroupsOf(run)
    .flat()
    .flatMap((node) => {
      const { isUp, isCutOff } = run.statusAt(node, END);
      return isUp && !isCutOff ? [] : { text: `${run.name(node)} is ${isUp ? 'cut off' : 'down'}`, nodes: [node] };
    });
}

/** Of each group that follows configurations, and that the client does not ask: the server that has applied most. */
function otherGroups(run: RecordedRun, code: ParsedCode, series: readonly Series[]): number[] {
  const asked = new Set(series.map(({ last }) => groupName(run, last.to)));
  const leads = (node: number) => Number(run.statusAt(node, END).role?.isLeader === true);
  const compare = (a: number, b: number) => run.appliedAt(b, END) - run.appliedAt(a, END) || leads(b) - leads(a);
  return serverGroupsOf(run)
    .flatMap((servers) => servers.toSorted(compare).slice(0, 1))
    .filter((node) => !asked.has(groupName(run, node)) && shardVariablesOf(run, code, node).configurations.length > 0)
    .slice(0, OTHERS_MAX);
}
