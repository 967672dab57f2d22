import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { World } from '../../../harness/world.ts';
import { ELECTIONS } from '../../raft/observations/elections.ts';
import { LOGS } from '../../raft/observations/logs.ts';
import { VOTES } from '../../raft/observations/votes.ts';
import { RecordedRun } from '../observed-run/recorded-run.ts';
import type { RecordedMessage, RunRecord } from '../observed-run/run-record.ts';
import { ANOMALIES } from './anomalies.ts';
import { CALLS } from './calls.ts';
import { CONFIGURATIONS } from './configurations.ts';
import { COUNTER } from './counter.ts';
import { GLOMERS } from './glomers.ts';
import { JOBS } from './jobs.ts';
import { KEY_VALUE } from './key-value.ts';
import type { Kind, Words } from './kind.ts';
import { LIMITS } from './limits.ts';
import { cut, ROUNDING_MS } from './queries.ts';
import { REPLICATION } from './replication.ts';
import { SHARDS } from './shards.ts';
import { SPECIFICATIONS } from './specifications.ts';
import { STUDENT_VALUES } from './student-values.ts';

/** The closed list of what a check can report. Reports and run folders have these names. */
export const KINDS = {
  ...CALLS,

  ...ELECTIONS,
  ...VOTES,
  ...LOGS,
  ...REPLICATION,
  ...LIMITS,

  ...ANOMALIES,
  ...KEY_VALUE,
  ...SPECIFICATIONS,
  ...STUDENT_VALUES,

  ...COUNTER,

  ...CONFIGURATIONS,
  ...SHARDS,

  ...JOBS,

  ...GLOMERS,
};

type Kinds = typeof KINDS;

/** What a check has seen: a kind, with the nodes, events and values that it is about. */
export type Observation = {
  [Name in keyof Kinds]: { kind: Name } & (Kinds[Name] extends Kind<infer Values> ? Values : never);
}[keyof Kinds];

function kindOf({ kind }: Observation): Kind<unknown> {
  return KINDS[kind];
}

export function wordsOf(observation: Observation): Words {
  return kindOf(observation).words(observation);
}

/** A failure or a finding, as far as its verifier needs it. */
interface Noticed {
  observation?: Observation | undefined;
  event: number;
  atMs: number;
}

/** Tells whether a record contradicts what a check has reported. A record that ends before the check cannot. */
export function isRefuted({ observation, event, atMs }: Noticed, record: RunRecord): boolean {
  if (observation === undefined || (record.runEndMs !== undefined && record.endMs <= atMs)) return false;
  return !kindOf(observation).holdsIn(observation, new RecordedRun(recordUntil(record, event, atMs)));
}

/** A run goes on after a warning. */
function recordUntil(record: RunRecord, event: number, atMs: number): RunRecord {
  const isPast = (each: { event: number; atMs: number }) => each.event <= event && each.atMs <= atMs + ROUNDING_MS;
  // Steps refer to messages by their positions, and a copy is listed when it arrives.
  const count = record.messages.findLastIndex(({ sent, arrived = sent, isCopy }) => (isCopy ? arrived : sent) <= event);
  return {
    ...record,
    endMs: atMs,
    steps: record.steps.filter(isPast),
    messages: record.messages.slice(0, count + 1).map((message) => messageUntil(message, event)),
    faults: record.faults.filter(isPast),
    stops: record.stops.filter(isPast),
  };
}

function messageUntil(message: RecordedMessage, event: number): RecordedMessage {
  const past = { ...message };
  for (const moment of ['arrived', 'replied', 'returned', 'failed'] as const)
    if ((past[moment] ?? 0) > event) delete past[moment];
  if (past.replied === undefined) delete past.value;
  return past;
}

/** The oldest call that still waits at one of these nodes; undefined if all have returned. */
export function waitingCall(world: World, nodes: readonly SimNode[], withinMs: number): Observation | undefined {
  const call = world.pendingCalls.find(({ node }) => nodes.includes(node));
  if (call === undefined) return undefined;
  const { node, method, args, sinceMs } = call;
  return { kind: 'call-waits', node: node.spec.name, method, args: cut(args), sinceMs, nowMs: world.nowMs, withinMs };
}
