import { showNumber } from '../../base/show-number.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedFault, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { nameOf } from '../record/describe-step.ts';
import { groupName } from '../record/requests.ts';

interface Summary {
  text: string;
  isRoutine: boolean;
}

/** This many events are worth a word, even if nothing else happened. */
const MANY_EVENTS = 60;
/** Fewer elections without a winner belong to every change of leader. */
const MANY_ELECTIONS = 3;

/** Says what some steps hold, the most telling first: `1 leader elected · 3 faults · 44 events`. */
export function summarise(run: RecordedRun, steps: readonly RecordedStep[], faults: readonly RecordedFault[]): Summary {
  const leaders = steps.filter(({ role }) => role?.isLeader).length;
  const candidacies = leaders > 0 ? [] : steps.filter((step) => isCandidacy(run, step));
  const elections = candidacies.filter((step) => hasNoWinner(run, step)).length;
  const applied = steps.flatMap(({ applies = [] }) => applies.map(({ index }) => index));
  const parts = [
    ...many(leaders, 'leader elected', 'leaders elected'),
    ...many(elections, 'election without a winner', 'elections without a winner'),
    ...many(faults.length, 'fault', 'faults'),
    ...(applied.length > 0 ? [`log applied up to index ${applied.reduce((a, b) => Math.max(a, b))}`] : []),
    ...many(steps.length, 'event', 'events'),
  ];
  return {
    text: parts.join(' · '),
    isRoutine: leaders + faults.length === 0 && elections < MANY_ELECTIONS && steps.length < MANY_EVENTS,
  };
}

/** A candidate may send its request again, but it begins a term only once. */
function isCandidacy(run: RecordedRun, { node, event, sends }: RecordedStep): boolean {
  const [before = 0, after = 0] = [event - 1, event].map((at) => run.statusAt(node, at).role?.term);
  const sent = run.record.messages[sends?.[0] ?? -1];
  return after > before && sent !== undefined && nameOf(sent) === 'RequestVote';
}

/** The winner may be elected only after the steps that are summed up. */
function hasNoWinner(run: RecordedRun, { node, event }: RecordedStep): boolean {
  const own = run.statusAt(node, event).role;
  const wins = (server: number) => run.changesOf(server).some(({ role }) => role?.isLeader && role.term === own?.term);
  const group = [...run.record.nodes.keys()].filter((other) => groupName(run, other) === groupName(run, node));
  return own !== undefined && !group.some(wins);
}

function many(count: number, one: string, more: string): string[] {
  return count === 0 ? [] : [`${showNumber(count)} ${count === 1 ? one : more}`];
}
