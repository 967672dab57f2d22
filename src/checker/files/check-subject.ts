import {
  checkOperations,
  explain,
  HistoryError as IllTimed,
  jepsenEtcdParser,
  labelOperation,
  type Model,
  type Operation,
  porcupineKvParser,
  visualize,
} from 'porcupine-ts';
import { LabsError } from '../../base/errors.ts';
import { type Operation as Accesses, describeOperation, HistoryError } from '../history.ts';
import type { Level } from '../level.ts';
import { accessModel, asModelOperations, linearizability } from '../levels/linearizability.ts';
import { type Budgets, budgetsOf, type CheckOptions, type Verdict } from '../verdict.ts';
import { parseAccessLine } from './access-lines.ts';
import { type OpenedFile, readOperations } from './history-file.ts';
import { type JsonObject, jsonOperations, type Lined, OtherMembers, objectLineParser } from './json-lines.ts';
import { isLevel, isSharedObject, type Subject } from './subjects.ts';

const STEPS_PER_OPERATION = 100;
const BYTES_PER_OPERATION = 1_000;

/** An operation of a file, as the report shows it. */
interface ToldOperation {
  line: number;
  operation: string;
}

export interface CheckedFile {
  operations: number;
  outcome: Verdict['outcome'];
  anomaly: string | undefined;
  /** The reason for an illegal or unknown outcome, or a remark on a legal one. */
  reason: string | undefined;
  witness: ToldOperation[];
  /** Draws the history; undefined when there is nothing to draw. */
  draw: ((title: string) => string) | undefined;
}

/** Judges a file in any format but `edn`. @throws LabsError when the format does not match the question. */
export async function checkSubject(file: OpenedFile, subject: Subject, budgets: CheckOptions): Promise<CheckedFile> {
  const others = new OtherMembers();
  const checked = await checkLines(file, subject, budgets, others);
  if (others.names.size === 0) return checked;
  return withRemark(checked, `labs has ignored the members that it does not know: ${quoted(others.names)}`);
}

/** A history in which nothing has succeeded is legal for any system, even one that was never reached. */
export function notingNoSuccess(
  checked: CheckedFile,
  history: readonly Pick<Accesses, 'returnAt' | 'aborted'>[],
): CheckedFile {
  if (checked.outcome === 'illegal' || history.some(({ returnAt, aborted }) => returnAt !== undefined && !aborted))
    return checked;
  return withRemark(checked, 'no operation has succeeded, so this verdict says little about the system');
}

function withRemark(checked: CheckedFile, remark: string): CheckedFile {
  return { ...checked, reason: checked.reason === undefined ? remark : `${checked.reason}\n${remark}` };
}

/** @param wanted members without which a history says nearly nothing. */
async function readMembers<Operation>(
  file: OpenedFile,
  parse: (line: JsonObject) => Operation,
  others: OtherMembers,
  wanted: readonly string[],
): Promise<Lined<Operation>[]> {
  const lined = await readOperations(file, jsonOperations(file.start, parse));
  const absent = others.replaced(wanted);
  if (absent.length === 0) return lined;
  throw new LabsError(
    'bad-history',
    `no operation in ${file.name} has ${quoted(absent)}, but some have ${quoted(others.names)}, which labs does not know`,
    {
      hint: 'rename or remove these members: docs/reference/check.md describes the known ones',
    },
  );
}

/** Reads the operations of a text format. Its times are line numbers. */
async function readText(file: OpenedFile): Promise<Lined<Operation<unknown, unknown>>[]> {
  const parser = file.format === 'porcupine' ? porcupineKvParser() : jepsenEtcdParser();
  const operations = await readOperations<Operation<unknown, unknown>>(file, parser);
  return operations.map((operation) => ({ line: operation.callAt, operation }));
}

function quoted(names: Iterable<string>): string {
  return [...names].map((name) => JSON.stringify(name)).join(', ');
}

async function checkLines(
  file: OpenedFile,
  subject: Subject,
  budgets: CheckOptions,
  others: OtherMembers,
): Promise<CheckedFile> {
  if (isSharedObject(subject)) {
    const lined =
      file.format === 'jsonl'
        ? await readMembers(file, objectLineParser(subject, others), others, ['return', 'output'])
        : await readText(file);
    const ends = lined.map(({ operation }) => ({
      returnAt: operation.returnAt,
      aborted: file.format === 'jepsen' && isFailedInLog(operation),
    }));
    return notingNoSuccess(checkObject(file, subject.model, lined, budgets), ends);
  }
  if (isLevel(subject) && file.format === 'jsonl') {
    const lined = await readMembers(file, (line) => parseAccessLine(line, others), others, ['return']);
    const history = lined.map(({ operation }) => operation);
    return notingNoSuccess(checkLevel(file, subject, lined, budgets), history);
  }
  const needed = isLevel(subject) ? 'reads, writes and appends in JSON lines' : 'Jepsen or Maelstrom';
  throw new LabsError('wrong-format', `${subject.id} needs a history of ${needed}`, {
    hint: `${file.name} is in the format '${file.format}': leave --model out to check it for linearizability`,
  });
}

/** In Jepsen's old logs, a read that has failed returns nothing, and a `:cas` that has failed returns false. */
function isFailedInLog({ input, output }: Operation<unknown, unknown>): boolean {
  return output === undefined
    ? (input as { op: string }).op === 'read'
    : (output as { swapped?: boolean }).swapped === false;
}

export function checkLevel(
  file: OpenedFile,
  level: Level,
  lined: readonly Lined<Accesses>[],
  budgets: CheckOptions,
): CheckedFile {
  const lines = lined.map(({ line }) => line);
  const history = lined.map(({ operation }) => operation);
  return explainingErrors(file, lines, () => {
    if (level === linearizability) {
      const { places, operations } = asModelOperations(history);
      const ownLines = places.map((place) => lines[place]!);
      return checkModel(accessModel, operations, ownLines, budgets);
    }
    const tell = (place: number) => ({ line: lines[place]!, operation: describeOperation(history[place]!) });
    return toldVerdict(level.check(history, budgetsFor(history.length, budgets)), history.length, tell);
  });
}

/** The budgets that the user has not set grow with the history, so that its length alone never exhausts them. */
function budgetsFor(operations: number, { maxSteps, maxMemoryBytes }: CheckOptions): Budgets {
  const usual = budgetsOf({});
  return {
    maxSteps: maxSteps ?? Math.max(usual.maxSteps, STEPS_PER_OPERATION * operations),
    maxMemoryBytes: maxMemoryBytes ?? Math.max(usual.maxMemoryBytes, BYTES_PER_OPERATION * operations),
  };
}

export function toldVerdict(verdict: Verdict, operations: number, tell: (place: number) => ToldOperation): CheckedFile {
  return {
    operations,
    outcome: verdict.outcome,
    anomaly: verdict.outcome === 'illegal' ? verdict.anomaly : undefined,
    reason: verdict.outcome === 'ok' ? verdict.note : verdict.reason,
    witness: verdict.outcome === 'illegal' ? verdict.witness.map(tell) : [],
    draw: undefined,
  };
}

export function checkObject(
  file: OpenedFile,
  model: Model<unknown, unknown, unknown>,
  lined: readonly Lined<Operation<unknown, unknown>>[],
  budgets: CheckOptions,
): CheckedFile {
  const lines = lined.map(({ line }) => line);
  const operations = lined.map(({ operation }) => operation);
  return explainingErrors(file, lines, () => checkModel(model, operations, lines, budgets));
}

function checkModel<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  lines: readonly number[],
  budgets: CheckOptions,
): CheckedFile {
  const verdict = checkOperations(model, operations, budgetsFor(operations.length, budgets));
  return {
    operations: operations.length,
    outcome: verdict.outcome,
    anomaly: verdict.outcome === 'illegal' ? (verdict.reason?.rule ?? 'no-order') : undefined,
    reason: verdict.outcome === 'ok' ? undefined : reasonIn(explain(model, operations, verdict)),
    witness: (verdict.witness ?? []).map((at) => ({
      line: lines[at]!,
      operation: labelOperation(model, operations[at]!),
    })),
    draw: (title) => visualize(model, operations, verdict, { title }),
  };
}

/** An explanation without its list of operations and without its first words, which repeat the outcome. */
function reasonIn(text: string): string {
  const lines = text.split('\n').filter((line) => !/^(witness| {11}\S)/.test(line));
  return lines.map((line) => line.replace(/^(not linearizable \([^)]*\)|unknown): /, '')).join('\n');
}

function explainingErrors<Result>(file: OpenedFile, lines: readonly number[], run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    const place = error instanceof HistoryError ? error.place : error instanceof IllTimed ? error.index : undefined;
    if (place === undefined) throw error;
    const message = `${file.name}, line ${lines[place]}: this operation cannot be checked: ${(error as Error).message}`;
    throw new LabsError('bad-history', message, {
      hint: 'labs check --list shows which operations each level accepts',
      cause: error,
    });
  }
}
