import { showNumber } from '../../base/show-number.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import { whyValue } from '../slice/data-dependences.ts';
import { whyMessage } from '../slice/messages.ts';
import { type Asked, examine, type Question } from '../slice/question.ts';
import type { Sources } from '../slice/sources.ts';
import { fieldsIn, type Path } from '../slice/state.ts';
import type { Suspect } from '../slice/suspect.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { packageOf } from '../source/program.ts';
import { ANY_INDEX, accessOf, type Expr } from '../source/syntax.ts';
import { messageBefore } from './message-before.ts';
import { type Passage, subjectOf, type Traced, type ValuesAt } from './passage.ts';

/** A field of a node from which a statement has one of its values. */
interface Read {
  /** The execution that has read the field. It is an earlier one if the value went through local variables or a message. */
  reader: Execution;
  path: Path;
  writer: Execution;
  /** False if the writer has only assigned the value that the field had already. */
  hasChanged: boolean;
}

type ValuesOf = (execution: Execution) => ReturnType<ValuesAt>;

const QUESTIONS_MAX = 60;
const READS_MAX = 6;

/**
 * The last write of a field behind some statements, after the line that has read the field. Of several fields, it is the first
 * one that a suspect has written, or else the one whose history is told, or else the nearest one.
 *
 * @param isExact true if these very executions are meant, and no other round of theirs.
 */
export function lastWriteBehind(
  { sources, full, valuesAt }: Traced,
  executions: readonly Execution[],
  isExact: boolean = false,
): Passage[] {
  const { run } = sources.trace;
  const isBeside = ({ step, stmt }: Execution, some = executions) =>
    some.some((each) => each.step === step && each.stmt.func === stmt.func);
  const isQuoted = ({ stmt }: Execution) => executions.some((each) => each.stmt === stmt);
  // A constructor is worth quoting only if it gives a field a value that other statements should have changed.
  const isSetting = ({ path, writer: { step, stmt } }: Read) => {
    const writers = sources.state.writesTo(packageOf(stmt.func), path.slice(1)).map((each) => each.stmt);
    const names = stmt.text.includes(fieldsIn(path).at(-1)?.slice(1) ?? '');
    return step.told === 'boot' && (!names || writers.every((each) => each === stmt));
  };
  // An earlier statement of the first call is in the first excerpt already.
  const reads = readsBehind(sources, executions, (each) => valuesAt(each, isExact)).filter(
    (each) => !isBeside(each.writer, executions.slice(0, 1)) && !isQuoted(each.writer) && !isSetting(each),
  );
  const wrote = ({ file, line }: Suspect) =>
    reads.find(({ writer: { stmt } }) => stmt.func.file === file && stmt.line <= line && line <= stmt.lastLine) ?? [];
  const told = reads.find(({ path }) => showPath(path) === full.history?.variable);
  const [read = told ?? reads[0]] = full.suspects.flatMap(wrote);
  if (read === undefined) return [];
  const { reader, path, writer, hasChanged } = read;
  if (isBeside(writer)) return [{ subjects: [subjectOf(writer, `the last write of ${showPath(path)}`)] }];
  const isRemote = executions.every(({ step }) => step.node !== reader.step.node);
  const agoMs = Math.round(reader.step.atMs - writer.step.atMs);
  const when = agoMs < 1 ? 'just before' : `${showNumber(agoMs)} ms earlier`;
  // The field may have changed again since an earlier step has read it.
  const reading = `${run.name(reader.step.node)} read ${showPath(path)} at ${showNumber(Math.round(reader.step.atMs))} ms`;
  const isNow = executions.some(({ step }) => step === reader.step);
  const [did, had] = hasChanged
    ? ['last changed', 'had last changed']
    : ['was last assigned', 'had last been assigned'];
  const lead = isNow ? `${showPath(path)} ${did} ${when}` : `When ${reading}, it ${had} ${when}`;
  const filled = isRemote ? `The message was filled in on ${run.name(reader.step.node)}` : undefined;
  return [
    ...(isRemote || isBeside(reader)
      ? [{ lead: filled, subjects: [{ ...subjectOf(reader), isExact }] } satisfies Passage]
      : []),
    { lead, subjects: [subjectOf(writer)], context: messageBefore(run, writer) },
  ];
}

/** Follows values back through local variables, calls and messages, the nearest fields first. */
function readsBehind(sources: Sources, executions: readonly Execution[], valuesAt: ValuesOf): Read[] {
  const questions: Question[] = executions.flatMap((each) => [
    ...examine(1, each).map(([, question]) => question),
    ...each.stmt.assignments.flatMap(({ target }) => accessOf(target).indices.map((expr) => originOf(each, expr))),
  ]);
  const reads: Read[] = [];
  for (let at = 0; at < Math.min(questions.length, QUESTIONS_MAX) && reads.length < READS_MAX; at++) {
    const asked = questions[at]!;
    const follow = (next: Question) => {
      if (isExactHop(sources.trace, asked, next)) questions.push(next);
    };
    if (asked.kind === 'message') for (const [, next] of whyMessage(sources, asked)) follow(next);
    if (asked.kind !== 'value') continue;
    for (const [, next] of whyValue(sources, asked)) {
      if (next.kind !== 'variable') follow(next);
      else reads.push(...readOf(sources, asked, next.path, valuesAt));
    }
  }
  return reads;
}

/**
 * The slice takes the last execution of a statement. In another goroutine that may be the wrong one, as when a loop starts a
 * sender for each peer.
 */
function isExactHop(trace: Trace, from: Question, to: Question): boolean {
  if (to.kind !== 'value' || trace.ranOnce(to.execution)) return true;
  if (from.kind !== 'value') return false;
  const goroutine = trace.goroutineAt(from.execution);
  if (goroutine !== undefined) return goroutine === trace.goroutineAt(to.execution);
  return from.execution.step === to.execution.step && trace.turnAt(from.execution) === trace.turnAt(to.execution);
}

function originOf(execution: Execution, expr: Expr): Question {
  return { kind: 'value', execution, expr, path: [] };
}

/** The source has `next[peer]`, so only the value of `peer` tells which element was read. */
function readOf(
  { state, trace }: Sources,
  { execution, expr }: Asked<'value'>,
  written: Path,
  valuesAt: ValuesOf,
): Read[] {
  const first = written.indexOf(ANY_INDEX);
  const whole = first < 0 ? written : written.slice(0, first);
  const [index] = first < 0 ? [] : accessOf(expr).indices;
  const key = index?.kind === 'literal' ? index.text : index && valueIn(valuesAt(execution), index);
  const element = [...whole, `[${key}]`];
  const isThere = key !== undefined && state.has(execution, element);
  // A computed position in a list, as in a log, depends on the list's last change. Another element of a map says nothing.
  const isComputed = state.at(execution, whole)?.text === 'list' && (key !== undefined || index?.kind !== 'name');
  const path = isThere ? element : first < 0 || isComputed ? whole : undefined;
  const writer = path && state.has(execution, path) ? state.writerOf(execution, path) : undefined;
  if (path === undefined || writer === undefined) return [];
  // An assignment of the value that is there already has no record.
  const assigning = (first < 0 ? state.writesTo(packageOf(execution.stmt.func), path.slice(1)) : [])
    .filter(({ write }) => !write.isPartial && accessOf(write.target).path.at(-1) === path.at(-1))
    .flatMap(({ stmt }) => (stmt === execution.stmt ? [] : stmt));
  const later = trace.lastBefore(execution, assigning, { since: { ...writer, position: writer.position + 1 } });
  // A write that changes nothing is common, as in `role = follower`. It matters if the field has never had another value.
  const hasChanged = later === undefined || later.step.told === 'boot' || writer.step.told !== 'boot';
  return [{ reader: execution, path, writer: hasChanged ? writer : later, hasChanged }];
}

function valueIn(values: ReturnType<ValuesAt>, { text }: Expr): string | undefined {
  return values.find(({ expression }) => expression === text)?.value;
}
