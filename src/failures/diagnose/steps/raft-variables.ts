import { showPath } from '../../../harness/nodes/variables/value.ts';
import { fieldsOf, type Variable, variableAt } from '../../own-code/variable.ts';
import { VariableHistory } from '../../own-code/variable-history.ts';
import { oncePerRun } from '../../record/once-per-run.ts';
import { answeredCalls, groupOf, type RaftCall, raftCalls } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';

export type Path = readonly string[];

/** A moment at which a message tells something about one of a server's variables. */
interface Sample {
  node: number;
  event: number;
  fits(variable: Variable): boolean;
}

const SAMPLES = 8;
const WORDS = {
  currentTerm: /^.(cur\w*)?term$/i,
  votedFor: /vote/i,
  log: /log|entries/i,
  commitIndex: /commit/i,
  matchIndex: /match/i,
};

const historyOf = oncePerRun((run) => new VariableHistory(run.record));

/**
 * The student's variables that have the meanings of Figure 2, learned from their values. A meaning is undefined if no
 * variable has it, or nobody has looked at the code.
 */
export const raftVariables = oncePerRun((run): Partial<Record<keyof typeof WORDS, Path>> => {
  if (run.record.code === undefined) return {};
  const accepted = answeredCalls(run).filter(({ isAccepted }) => isAccepted);
  const stored = accepted.filter(({ entries }) => entries.length > 0);
  const is = (value: number) => (variable: Variable | undefined) => variable?.text === String(value);
  const samples = {
    currentTerm: run.record.steps.flatMap(({ node, event, role }) =>
      role ? { node, event, fits: is(role.term) } : [],
    ),
    votedFor: raftCalls(run)
      .filter(({ kind }) => kind === 'vote')
      .flatMap(({ from, to, sent, replied = 0, isAccepted }) => {
        const fits = is(positionOf(run, from));
        return [{ node: from, event: sent, fits }, ...(isAccepted ? [{ node: to, event: replied, fits }] : [])];
      }),
    log: stored.map(({ to, replied, arrived }) => ({
      node: to,
      event: replied,
      fits: ({ text, writer, parts }: Variable) =>
        text === 'list' && writer.event >= arrived && parts?.get('[0]')?.parts !== undefined,
    })),
    commitIndex: raftCalls(run)
      .filter(({ leaderCommit }) => leaderCommit >= 0)
      .map(({ from, sent, leaderCommit, names }) => ({
        node: from,
        event: sent,
        fits: is(leaderCommit + names.commitZero),
      })),
    matchIndex: stored.flatMap((call) => {
      const fits = (variable: Variable) => is(call.lastIndex + call.zero)(variable.parts?.get(slotOf(run, call)));
      return call.returned === undefined ? [] : { node: call.from, event: call.returned, fits };
    }),
  };
  const meanings = Object.keys(WORDS) as (keyof typeof WORDS)[];
  return Object.fromEntries(meanings.map((meaning) => [meaning, learn(run, samples[meaning], WORDS[meaning])]));
});

/** The variable that fits the most samples. A word in the name decides between those that fit equally well. */
function learn(run: RecordedRun, all: readonly Sample[], word: RegExp): Path | undefined {
  const samples = all.filter((_sample, place) => (all.length - 1 - place) % Math.ceil(all.length / SAMPLES) === 0);
  const scores = new Map<string, { path: Path; score: number }>();
  for (const { node, event, fits } of samples) {
    for (const [path, variable] of fieldsOf(historyOf(run).at(node, event))) {
      if (!fits(variable)) continue;
      const name = showPath(path);
      const score = scores.get(name)?.score ?? (word.test(path.at(-1) ?? '') ? 0.5 : 0);
      scores.set(name, { path, score: score + 1 });
    }
  }
  const [best, second] = [...scores.values()].sort((a, b) => b.score - a.score);
  return best !== undefined && best.score !== second?.score && best.score * 3 >= samples.length ? best.path : undefined;
}

/** A server's variable after an event. */
export function valueAt(run: RecordedRun, node: number, event: number, path: Path | undefined): Variable | undefined {
  return path && variableAt(historyOf(run).at(node, event), path);
}

/** The segment of the leader's lists that stands for the receiver of a call: `[2]`. */
export function slotOf(run: RecordedRun, { to }: Pick<RaftCall, 'to'>): string {
  return `[${positionOf(run, to)}]`;
}

/** `matchIndex` of `rf.matchIndex`. */
export function lastName(path: Path): string {
  return showPath(path.slice(-1));
}

function positionOf(run: RecordedRun, node: number): number {
  return groupOf(run, node).indexOf(node);
}
