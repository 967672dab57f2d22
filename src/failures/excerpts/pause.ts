import type { Pause } from '../../harness/nodes/hold.ts';
import { showChange, showPath } from '../../harness/nodes/variables/value.ts';
import { asValue, fieldsOf } from '../own-code/variable.ts';
import type { Sources } from '../slice/sources.ts';
import type { Execution, Moment, Trace } from '../slice/trace.ts';
import { isPrint } from '../source/is-print.ts';
import type { Program } from '../source/program.ts';
import { exprsOf, type Func, lastName, type Stmt } from '../source/syntax.ts';
import { messageBefore } from './message-before.ts';
import { type Known, type Passage, type Subject, subjectOf } from './passage.ts';

/** A node's clock may drift, and a timer is a little late. */
const SLACK = { factor: 1.2, ms: 2 } as const;
/** A use inside a call counts as so many lines further away. */
const CALL_LINES = 10;
const CHANGES_MAX = 3;
const VALUE_CHARS_MAX = 24;

/** Tells whether replays have confirmed that one pause fails the test. The report's sentence then introduces the paused line. */
export function hasDecisivePause({ failure: { remarks = [] } }: Known): boolean {
  return remarks.some(({ kind }) => kind === 'decisive-pause' || kind === 'decisive-overtaking');
}

/** The paused line. If the run has its statements, then also the fields of that function which changed during the pause. */
export function passagesOfPause(pause: Pause, site: Subject, lead: string | undefined, sources?: Sources): Passage[] {
  const paused = { ...site, note: 'paused before this line' };
  const found = sources && bothEnds(sources.trace, pause, site);
  if (sources === undefined || found === undefined) return [{ lead, subjects: [paused], isPause: true }];
  const { trace, state } = sources;
  const { before, resumed } = found;
  const distances = distancesOfFields(trace.program, resumed.stmt);
  const changes = fieldsOf(trace.code.variables.at(resumed.step.node, resumed.step.event))
    .flatMap(([path]) => {
      const distance = distances.get(path.at(-1) ?? '');
      const [old, now] = distance === undefined ? [] : [before, resumed].map((each) => state.at(each, path));
      const [from, to] = showChange(old && asValue(old), now && asValue(now), VALUE_CHARS_MAX);
      return distance === undefined || from === undefined || to === undefined || from === to
        ? []
        : { path, distance, text: `${showPath(path)} from ${from} to ${to}` };
    })
    .sort((a, b) => a.distance - b.distance)
    .slice(0, CHANGES_MAX);
  // The goroutine may go on with what this statement has seen before the pause.
  const isStale = (stmt: Stmt) =>
    stmt.line < site.line &&
    !isPrint(stmt) &&
    exprsOf(stmt).some((expr) => changes.some(({ path }) => path.at(-1) === `.${lastName(expr)}`));
  const [check] = stmtsAround(resumed.stmt.func)
    .filter(isStale)
    .sort((a, b) => b.line - a.line);
  const earlier = [
    ...(found.last ? [subjectOf(found.last)] : []),
    ...(check ? [{ file: site.file, line: check.line }] : []),
  ];
  const own: Passage = {
    lead,
    subjects: [{ ...paused, execution: resumed, isExact: true }, ...earlier],
    isPause: true,
  };
  if (changes[0] === undefined) return [own];
  const meanwhile = `Meanwhile, ${trace.run.name(resumed.step.node)} changes ${changes.map(({ text }) => text).join(', and ')}`;
  const writer = state.writerOf(resumed, changes[0].path);
  if (writer === undefined) return [{ ...own, context: meanwhile }];
  const context = messageBefore(trace.run, writer);
  return [own, { lead: meanwhile, isOtherSide: true, subjects: [subjectOf(writer)], context }];
}

/** A goroutine may rely on a check of the function that has started it. */
function stmtsAround({ stmts, outer }: Func): Stmt[] {
  return [...stmts, ...(outer && !outer.func.isTopLevel ? stmtsAround(outer.func) : [])];
}

/** The fields that a statement's function and its callees name, each with the number of lines from its nearest use. */
function distancesOfFields(program: Program, { func, line }: Stmt): Map<string, number> {
  const uses = stmtsAround(func).flatMap((stmt) => {
    const distance = Math.abs(stmt.line - line);
    const inCallees = program.calledBy(stmt).flatMap(({ stmts }) => stmts);
    const named = (stmts: readonly Stmt[], more: number) =>
      stmts.flatMap(exprsOf).map((expr) => [`.${lastName(expr)}`, distance + more] as const);
    return [...named([stmt], 0), ...named(inCallees, CALL_LINES)];
  });
  return new Map(uses.sort((a, b) => b[1] - a[1]));
}

/** A paused goroutine goes on with a turn that begins at the paused line. `last` is its last statement above that line. */
function bothEnds(
  trace: Trace,
  { hold, atMs }: Pause,
  { file, line }: Subject,
): { before: Moment; last: Execution | undefined; resumed: Execution } | undefined {
  const untilMs = atMs + hold.ms * SLACK.factor + SLACK.ms;
  const steps = trace.run.record.steps.filter(
    (step) => (hold.node ?? step.node) === step.node && step.atMs >= atMs - SLACK.ms && step.atMs <= untilMs,
  );
  const beginsTurn = (each: Execution) => trace.turnAt({ ...each, position: each.position - 1 }) !== trace.turnAt(each);
  for (const resumed of steps.flatMap((step) => trace.executionsIn(step))) {
    const { func } = resumed.stmt;
    if (func.file !== file || resumed.stmt.line !== line || !beginsTurn(resumed)) continue;
    const own = trace.lastBefore(resumed, func.stmts, { isOwn: true });
    // A goroutine that is paused before its first statement has no earlier one.
    const start = func.body[0] === resumed.stmt && hold.ms > 0 ? trace.callerOf(resumed)?.execution : undefined;
    const previous = [own, start].find((each) => each && Math.abs(each.step.atMs - atMs) <= SLACK.ms);
    if (previous === undefined) continue;
    // Other goroutines pass the line without a pause.
    const leastMs = hold.untilMessage ? 0 : hold.ms / SLACK.factor - SLACK.ms;
    if (hold.ms > 0 && (previous.step === resumed.step || resumed.step.atMs - atMs < leastMs)) continue;
    const above = func.stmts.filter((stmt) => stmt.line < line && !isPrint(stmt));
    const last = trace.lastBefore(trace.endOfTurn(previous), above, { isOwn: true });
    return { before: trace.endOfTurn(previous), last: last?.step === previous.step ? last : undefined, resumed };
  }
  return undefined;
}
