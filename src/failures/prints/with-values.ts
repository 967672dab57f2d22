import { groupBy } from '../../base/group-by.ts';
import type { Excerpt } from '../../testkit/lab-test/excerpt.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { ValuesAt } from '../excerpts/passage.ts';
import type { FullExplanation } from '../explain/explain-run.ts';
import { SourceFiles } from '../own-code/source-files.ts';
import type { Examined } from '../root-cause/kept-explanations.ts';
import { rootCauseOf } from '../root-cause/root-cause-of.ts';
import { SlicedRun } from '../slice/sliced-run.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { type Expr, exprsOf, isOperation } from '../source/syntax.ts';
import { passesIn, sharedValues } from './passes.ts';
import { hasSameSteps, playProbes, type Replay } from './replay.ts';

/**
 * Quotes code with the values that a replay has read. Undefined if there was no such replay.
 *
 * @param quote is called twice. The first call only tells which values it asks for.
 */
export async function withValues<Quoted>(
  { explanation: { run } }: FullExplanation,
  replay: Replay,
  quote: (valuesAt: ValuesAt) => Quoted,
): Promise<Quoted | undefined> {
  if (!(run instanceof SlicedRun)) return undefined;
  const asked: Execution[] = [];
  quote((execution) => {
    asked.push(execution);
    return [];
  });
  const values = await valuesAt(asked, run.sources.trace, replay);
  return values && quote(values);
}

/** The excerpts of a failure's cause, with values. */
export function excerptsWithValuesOf(
  failure: RunFailure,
  { full, run }: Examined,
  { submission, play }: Pick<Replay, 'submission' | 'play'>,
): Promise<Excerpt[] | undefined> {
  const replay = { run, record: full.explanation.run.record, submission, sources: full.code?.code.sources, play };
  const files = new SourceFiles(submission.folder, submission.texts);
  return withValues(full, replay, (valuesAt) => rootCauseOf(failure, files, full, { valuesAt }).excerpts);
}

/** Replays a run to read the operands of some executions. Undefined unless that replay is the same run. */
async function valuesAt(executions: readonly Execution[], trace: Trace, replay: Replay): Promise<ValuesAt | undefined> {
  const stmts = [...new Set(executions.map(({ stmt }) => stmt))];
  const prints = stmts.map(({ func: { file }, line, at }) => ({
    file,
    line,
    expressions: [],
    statement: { at, isAfter: false },
  }));
  const played = await playProbes(prints, replay);
  if (played === undefined) return undefined;
  // A print can be an event, so the two records may number their steps differently. They still agree on nodes and times.
  const isAligned = hasSameSteps(replay.record, played.record);
  const momentOf = ({ event, node, atMs }: RecordedStep) => (isAligned ? `${event}` : `${node} ${Math.round(atMs)}`);
  const [first, again] = [replay.record, played.record].map(({ steps }) => groupBy(steps, momentOf));
  return ({ stmt, step, position, outcome }, isExact) => {
    const print = prints[stmts.indexOf(stmt)];
    const passes = (again?.get(momentOf(step)) ?? [])
      .flatMap((each) => passesIn(each, played.probes))
      .filter((each) => each.print === print);
    const all = (first?.get(momentOf(step)) ?? [])
      .flatMap((each) => trace.executionsIn(each))
      .filter((each) => each.stmt === stmt);
    // A statement that resumes here has read its values in an earlier step, so these passes are those of later rounds.
    if (passes.length < all.length && exprsOf(stmt).some(mayBlock)) return [];
    if (!isExact || passes.some(({ isTooMany }) => isTooMany)) return sharedValues(passes, outcome);
    const at = all.findIndex((each) => each.step === step && each.position === position);
    // A long step has only its first and its last statements in the record.
    const ran = isAligned ? trace.code.ranIn(step) : [];
    const [gapsBefore, gaps = 0] = [ran[position]?.gaps, ran.at(-1)?.gaps];
    const isCounted =
      at >= 0 && (all.length === passes.length || (gaps > 0 && (gapsBefore === 0 || gapsBefore === gaps)));
    const counted = isCounted && passes.at(gapsBefore === 0 ? at : at - all.length);
    // Go's optimizer can hide an execution. Then only values that all passes share are certain.
    return sharedValues(counted ? [counted] : passes, outcome);
  };
}

function mayBlock(expr: Expr): boolean {
  return (expr.kind === 'call' && !/^(len|append)$/.test(expr.callee.text)) || isOperation(expr, 'await', '<-');
}
