import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { describeStep } from '../record/describe-step.ts';

/** At most this many steps are told that led to a key event, one by the other. */
const CHAIN_MAX = 5;
/** At most this many steps are looked at for that: a worker reads a file for each task. */
const CHAIN_LENGTH_MAX = 40;
/** A timer of a server that ran for longer belongs to a routine: heartbeats, elections. */
const TIMER_MS = 20;
/** At most this many steps of an election are told. */
const ELECTION_MAX = 4;

/**
 * The events that led to a key event, and are worth telling: what caused it, one step after the other; the beginning of the operation
 * that it ends; and the election that it wins.
 */
export function causesOf(run: RecordedRun, event: number): number[] {
  const step = run.step(event);
  if (step === undefined) return [];
  return [...chainTo(run, step), ...(step.returns ?? []).map(({ calledAt }) => calledAt), ...electionOf(run, step)];
}

/** The sending of the message, the request for it, and so on; but not the setting of an election's timer. */
function chainTo(run: RecordedRun, keyEvent: RecordedStep): number[] {
  const causes: number[] = [];
  let step = keyEvent;
  for (let length = 0; length < CHAIN_LENGTH_MAX && causes.length < CHAIN_MAX; length++) {
    const cause = run.step(run.causeOf(step));
    if (cause === undefined) break;
    const isServer = Boolean(run.statusAt(step.node, step.event).role?.term);
    if (isServer && step.told === 'timer' && cause.atMs < step.atMs - TIMER_MS) break;
    if (!describeStep(run, cause).isRoutine) causes.push(cause.event);
    // A server that replies later has taken the request in an earlier step.
    const taken = step.told === 'reply' ? run.step(run.messageOf(step)?.arrived) : undefined;
    if (taken !== undefined && taken !== cause && !describeStep(run, taken).isRoutine) causes.push(taken.event);
    step = taken ?? cause;
  }
  return causes;
}

/** The steps by which a server was elected: its candidacy, and the votes that it got. */
function electionOf(run: RecordedRun, { node, event, role }: RecordedStep): number[] {
  if (!role?.isLeader) return [];
  const steps: number[] = [];
  for (let place = run.positionAt(event) - 1; place >= 0; place--) {
    const step = run.record.steps[place]!;
    if (step.node !== node) continue;
    if (run.statusAt(node, step.event).role?.term !== role.term) break;
    if (!describeStep(run, step).isRoutine) steps.push(step.event);
  }
  return [...steps.slice(0, ELECTION_MAX - 1), ...steps.slice(-1)];
}
