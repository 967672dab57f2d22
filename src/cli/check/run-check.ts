import chalk from 'chalk';
import { ParseError } from 'porcupine-ts';
import { EXIT, LabsError } from '../../base/errors.ts';
import { scarceAddresses } from '../../base/machine-trouble.ts';
import { checkOutput, writeOutput } from '../../base/output-file.ts';
import { ERROR_MAX, shownText } from '../../base/shown-text.ts';
import { suggest } from '../../base/suggest.ts';
import { windowColumns } from '../../base/window-columns.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { type CheckRequest, checkJepsen } from '../../checker/files/check-jepsen.ts';
import { type CheckedFile, checkSubject } from '../../checker/files/check-subject.ts';
import { FORMATS, type OpenedFile } from '../../checker/files/history-file.ts';
import { findSubject, isSharedObject, type Subject } from '../../checker/files/subjects.ts';
import { bank } from '../../checker/files/workloads/bank.ts';
import { JEPSEN_WORKLOADS } from '../../checker/files/workloads/registry.ts';
import { OBJECTS } from '../../checker/objects.ts';
import { LEVELS } from '../../checker/registry.ts';
import type { CheckOptions } from '../../checker/verdict.ts';
import { parseCount } from '../../round/plan/parse-count.ts';
import { writeText } from '../lay-out-console.ts';
import { checkApart } from './check-apart.ts';
import { bytesAt, openHistory } from './open-history.ts';
import type { CheckFileOptions, Report } from './report.ts';

/** A smaller history fits into any heap. */
const APART_BYTES_MIN = 8 * 2 ** 20;

const EXIT_OF = { ok: EXIT.passed, illegal: EXIT.failed, unknown: EXIT.inconclusive } as const;

/** `labs check` reads a history, judges it and reports the verdict. Returns the exit code. */
export async function runCheck(file: string | undefined, options: CheckFileOptions): Promise<number> {
  if (options.list) {
    writeText(listSubjects());
    return EXIT.passed;
  }
  if (file === undefined) {
    throw new LabsError('no-file', 'labs check needs the file of a history', {
      hint: '`labs check FILE` checks one; `labs check --list` shows the models',
    });
  }
  if (!['text', 'json'].includes(options.reporter)) {
    throw new LabsError('unknown-reporter', `there is no reporter '${options.reporter}'`, {
      hint: suggest(options.reporter, ['text', 'json']),
    });
  }
  if (options.html !== undefined) checkOutput(options.html);
  const fits = bytesAt(file) < APART_BYTES_MIN && scarceAddresses() === undefined;
  const report = await (fits ? reportOn(file, options) : checkApart({ file, options }));
  if (options.reporter === 'json') process.stdout.write(asJson(report));
  else writeText(asText(report));
  return EXIT_OF[report.outcome];
}

/** Judges a history, and draws it if that is asked for. @throws LabsError for a file that cannot be judged. */
export async function reportOn(file: string, options: CheckFileOptions): Promise<Report> {
  const { opened, subject, checked } = await checkFile(file, options);
  if (options.html !== undefined) writePicture(options.html, opened, subject, checked);
  const { draw: _, ...verdict } = checked;
  return { ...verdict, name: opened.name, format: opened.format, model: subject.id };
}

/** Reads a history and judges it. @throws LabsError for a file that cannot be judged. */
export async function checkFile(
  file: string,
  options: Omit<CheckFileOptions, 'reporter'>,
): Promise<{ opened: OpenedFile; subject: Subject; checked: CheckedFile }> {
  const { model, initial, totalAmount, allowNegativeBalances } = options;
  const request: CheckRequest = {
    budgets: parseBudgets(options),
    named: model === undefined ? undefined : findSubject(model),
    initial: initial !== undefined && /^-?\d+(\.\d+)?$/.test(initial) ? Number(initial) : initial,
    totalAmount:
      totalAmount === undefined ? undefined : parseCount('--total-amount', totalAmount, Number.MAX_SAFE_INTEGER),
    allowNegativeBalances,
  };
  const opened = await openHistory(file, options.format);
  try {
    const [subject, checked] = await (opened.format === 'edn' ? checkJepsen : checkOther)(opened, request);
    if (subject === bank || (totalAmount ?? allowNegativeBalances) === undefined) return { opened, subject, checked };
    throw new LabsError('bad-option', `${opened.name} is checked as ${subject.id}, not as a bank`, {
      hint: 'leave out --total-amount and --allow-negative-balances',
    });
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new LabsError('bad-history', `${opened.name}, ${error.message}`, {
      hint: 'docs/reference/check.md describes the formats; --format chooses one',
      cause: error,
    });
  }
}

async function checkOther(
  opened: OpenedFile,
  { named, initial, budgets }: CheckRequest,
): Promise<[Subject, CheckedFile]> {
  if (initial !== undefined) {
    throw new LabsError('bad-option', `--initial needs the format 'edn', but ${opened.name} has '${opened.format}'`, {
      hint: 'begin the history with a write of the initial value',
    });
  }
  const subject = named ?? subjectOf(opened);
  refuseOtherObject(opened, subject);
  return [subject, await checkSubject(opened, subject, budgets)];
}

/** The subject of a history: its format says it, or the operations do. */
function subjectOf({ format, name, start }: OpenedFile): Subject {
  // Reads and writes; an object's operations have an input, which does not tell whose it is.
  if (format === 'jsonl' && !/"input"\s*:/.test(start)) {
    return findSubject(/"transaction"\s*:/.test(start) ? 'strict-serializability' : 'linearizability');
  }
  const object = OBJECTS.find(({ id }) => id === FORMATS[format].object);
  if (object !== undefined) return object;
  throw new LabsError('no-model', `labs check needs a model for ${name}`, {
    hint: `add --model NAME, where NAME is one of ${[...LEVELS, ...OBJECTS].map(({ id }) => id).join(', ')}`,
  });
}

function refuseOtherObject({ format, name }: OpenedFile, subject: Subject): void {
  const { object } = FORMATS[format];
  if (object === undefined || !isSharedObject(subject) || subject.id === object) return;
  throw new LabsError('wrong-format', `${name} is the history of a ${object}, not of a ${subject.id}`, {
    hint: `use --model ${object}, or leave --model out`,
  });
}

function parseBudgets({ maxSteps, maxMemory }: Pick<CheckFileOptions, 'maxSteps' | 'maxMemory'>): CheckOptions {
  return {
    maxSteps: maxSteps === undefined ? undefined : parseCount('--max-steps', maxSteps, 1_000_000_000_000),
    maxMemoryBytes: maxMemory === undefined ? undefined : parseCount('--max-memory', maxMemory, 1_048_576) * 2 ** 20,
  };
}

function writePicture(path: string, { name }: OpenedFile, subject: Subject, { draw }: CheckedFile): void {
  if (draw === undefined) {
    throw new LabsError('no-picture', `--html cannot draw ${subject.id}`, {
      hint: '--html draws only linearizability: use --model linearizability, or an object such as --model register',
    });
  }
  writeOutput(path, draw(`${name}: ${subject.title}`));
}

function asText({ name, model, outcome, anomaly, reason, witness, operations }: Report): string {
  const colour = { ok: chalk.green, illegal: chalk.red, unknown: chalk.yellow }[outcome];
  if (model === undefined) return `${colour(outcome)}  ${name}\n${indented('reason', [reason ?? ''])}\n`;
  const subject = findSubject(model);
  const size = `${operations} operation${operations === 1 ? '' : 's'}`;
  const promise = isSharedObject(subject) ? `linearizability of a ${subject.id}` : subject.id;
  const lines = [`${colour(outcome)}  ${promise}${anomaly === undefined ? '' : ` (${anomaly})`}: ${name}, ${size}`];
  if (reason !== undefined) lines.push(indented('reason', reason.split('\n')));
  if (witness.length > 0) {
    const told = witness.map(({ line, operation }) => `line ${line}: ${operation}`);
    lines.push(indented('witness', told));
  }
  return `${lines.join('\n')}\n`;
}

function indented(title: string, lines: readonly string[]): string {
  return wrapText(`  ${title.padEnd(8)} `, lines.map((line) => shownText(line, ERROR_MAX)).join('\n'), windowColumns());
}

/** What a report lacks is null. */
function asJson({ name: file, format, model, operations, outcome, anomaly, reason, witness }: Report): string {
  const document = { version: 1, tool: 'labs', file, format, model, operations, outcome, anomaly, reason, witness };
  return `${JSON.stringify(document, (_, value) => value ?? null, 2)}\n`;
}

function listSubjects(): string {
  const width = Math.max(...LEVELS.map(({ id }) => id.length));
  const levels = LEVELS.map(({ id, promise, takes }) => `  ${id.padEnd(width)} ${promise} [${takes.join(', ')}]`);
  const objects = OBJECTS.map(
    ({ id, title, example }) => `  ${id.padEnd(width)} ${title}\n${' '.repeat(width + 3)}${example}`,
  );
  const formats = Object.entries(FORMATS).map(([format, { title }]) => `  ${format.padEnd(width)} ${title}`);
  return [
    'consistency levels [what their histories may hold]',
    ...levels,
    '',
    'objects, checked for linearizability [input → output]',
    ...objects,
    '',
    'workloads of Jepsen and Maelstrom with a check of their own',
    ...JEPSEN_WORKLOADS.map(({ id, title }) => `  ${id.padEnd(width)} ${title}`),
    '',
    'formats',
    ...formats,
    '',
  ].join('\n');
}
