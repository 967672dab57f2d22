import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedStep } from '../../labs/lab-test/observed-run/run-record.ts';
import type { CodeOfRun, Ran } from './code-of-run.ts';
import type { Statement } from './own-code.ts';

/** The thing that an excerpt is about. */
export interface Interest {
  /** The statements that have changed it in these steps. */
  writers: ReadonlySet<Statement | undefined>;
  /** Matches lines that name it. */
  words: RegExp;
  /** The step that is told. The others have led to it. */
  step: RecordedStep;
}

/** Lines that neither decide nor compute anything. */
const PLUMBING =
  /^(defer )?[\w.]*(lock|print[fln]*|console\.\w+|labgob\.Register|sleep|Broadcast|Signal)\(|^(func |(for|select|switch) \{$|[\])}]+[;,]?$)/i;
const NO_ERROR = /^if err != nil \{$/;
/** A branch is unusual if the typical statement of the same steps runs in so many times as many steps. */
const UNUSUAL_FACTOR = 6;
/** Room that is kept for the earlier steps, such as the part of a handler before it waits for the log. */
const EARLIER_MIN = 2;
const WEIGHT = { writes: 8, isUnusual: 5, besideWriter: 3, names: 3, decides: 2, isInStep: 2, answers: 1 };

/** Is the statement a part of Raft, and not of a service on top of it? */
export function isOfRaft(statement: Statement | undefined): boolean {
  return /(^|[/\\])(raft\d?([/\\]|\.[jt]s$)|persister\.go$)/.test(statement?.file ?? '');
}

/**
 * The statements outside Raft that say most about some steps, in the order in which they ran: those that change or name the
 * thing of interest, conditions, and branches that few other steps of the run take.
 *
 * @see Jones & Harrold 2005, spectrum-based fault localization.
 */
export function excerptOf(
  code: CodeOfRun,
  steps: readonly RecordedStep[],
  { writers, words, step }: Interest,
  most: number,
): Ran[] {
  const timesOf = (ran: Ran) => code.timesRunning(ran);
  const lines = new Map<string, Ran>();
  for (const ran of steps.flatMap((each) => code.ranIn(each))) {
    const { statement, outcome } = ran;
    const name = `${statement.file}:${statement.line}`;
    if (isOfRaft(statement) || PLUMBING.test(code.textOf(statement))) continue;
    if (outcome === OUTCOME.no && NO_ERROR.test(code.textOf(statement))) continue;
    // Of a line that runs several times, the rarest outcome is shown.
    const known = lines.get(name);
    const isRarer = known === undefined || known.outcome === OUTCOME.none || timesOf(ran) < timesOf(known);
    if (known === undefined || (outcome !== OUTCOME.none && isRarer)) lines.set(name, ran);
  }
  const all = [...lines.values()];
  const typical = all.map(timesOf).sort((a, b) => a - b)[all.length >> 1] ?? 0;
  const writing = new Set([...writers].map((statement) => statement?.function));
  const inStep = new Set(code.ranIn(step).map(({ statement }) => statement));
  const weightOf = (ran: Ran) => {
    const { statement, outcome } = ran;
    const text = code.textOf(statement);
    return (
      WEIGHT.writes * Number(writers.has(statement)) +
      WEIGHT.isUnusual * Number(timesOf(ran) * UNUSUAL_FACTOR <= typical) +
      WEIGHT.besideWriter * Number(writing.has(statement.function)) +
      WEIGHT.names * Number(words.test(text)) +
      WEIGHT.decides * Number(outcome !== OUTCOME.none || /^if /.test(text)) +
      WEIGHT.isInStep * Number(inStep.has(statement)) +
      WEIGHT.answers * Number(/\breturn\b|reply\S* = /.test(text))
    );
  };
  const weighed = all.map((ran) => ({ ran, weight: weightOf(ran), times: timesOf(ran) })).reverse();
  const ranked = weighed.sort((a, b) => b.weight - a.weight || a.times - b.times);
  const earlier = ranked.filter(({ ran }) => !inStep.has(ran.statement)).slice(0, EARLIER_MIN);
  const best = [...new Set([...earlier, ...ranked])].slice(0, most);
  return all.filter((ran) => best.some((each) => each.ran === ran));
}
