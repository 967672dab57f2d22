import { basename } from 'node:path';
import chalk from 'chalk';
import { groupBy } from '../../base/group-by.ts';
import { remembered } from '../../base/remembered.ts';
import { type CodeOfRun, isCondition, type Ran } from '../../failures/own-code/code-of-run.ts';
import { inSourceOrder } from '../../failures/own-code/in-source-order.ts';
import type { ParsedCode } from '../../failures/own-code/parsed-code.ts';
import { shapeOf } from '../../failures/own-code/variable.ts';
import { isOfRaft } from '../../failures/source/is-of-raft.ts';
import { OUTCOME } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { ValueWords, type Write, writesIn } from '../questions/writes.ts';
import { hanging, placeOf } from './format-code.ts';

/** Of a statement that runs more often in a step, only the first and the last time are shown. */
const ROUNDS_MAX = 4;
const CHANGES_MAX = { screen: 3, whole: 100 } as const;

const LABEL_CHARS = 20;
const CHANGE_INDENT = ' '.repeat(10);

interface Line {
  ran: Ran;
  /** Among the statements that could be shown. */
  position: number;
  writes: Write[];
  /** The number of times that the statement has run, if the record does not tell in which of them the changes were made. */
  rounds?: number;
}

/** True if a step has run statements of a lab other than Raft. */
export function runsService(code: CodeOfRun, step: RecordedStep): boolean {
  return code.ranIn(step).some(({ statement }) => !isOfRaft(statement));
}

/** The statements of a step in order, each with its changes. If rows are short, changes and conditions get them first. */
export function formatStatements(
  code: CodeOfRun | ParsedCode,
  step: RecordedStep,
  { rows, hidesRaft }: { rows: number; hidesRaft: boolean },
): string[] {
  const isWhole = !Number.isFinite(rows);
  const words = new ValueWords(code);
  const formatWrites = (writes: readonly Write[]) => {
    const shown = writes.slice(0, CHANGES_MAX[isWhole ? 'whole' : 'screen']);
    const more = writes.length > shown.length ? `, and ${writes.length - shown.length} more` : '';
    return shown.map((write) => {
      const text = words.describe(write, { start: 0, isWhole }) + (write === shown.at(-1) ? more : '');
      return chalk.cyan(hanging(CHANGE_INDENT, text, 4_000));
    });
  };
  const writes = writesIn(step, code);
  const all = linesOf(code, step, writes, hidesRaft);
  const placed = new Set(all.flatMap((line) => line.writes));
  const loose = writes.filter(
    (write) =>
      !placed.has(write) && !(hidesRaft && (write.path[0] === '.rf' || isOfRaft(code.statementAt(write.site)))),
  );
  const foot = loose.length === 0 ? [] : [chalk.dim('  changes without a known line'), ...formatWrites(loose)];
  const width = Math.max(...all.map(({ ran }) => labelOf(ran).length));
  const rowsOfLine = remembered(({ ran, writes: own, rounds }: Line) => {
    const way = isCondition(ran) ? ` → ${ran.outcome === OUTCOME.yes ? 'yes' : 'no'}` : '';
    return [
      hanging(
        isWhole
          ? `${String(ran.statement.line).padStart(6)}  `
          : `  ${labelOf(ran).padEnd(Math.min(width, LABEL_CHARS))}  `,
        code.textOf(ran.statement) + way,
      ),
      ...(rounds
        ? [chalk.dim(`${CHANGE_INDENT}this line ran ${rounds} times in this event, and made these changes:`)]
        : []),
      ...formatWrites(own),
    ];
  });
  const titleOf = remembered((own: number) => {
    const { file, name } = code.code.functions[own] ?? {};
    return chalk.dim(hanging('  ', `${file} ${name}`));
  });
  const format = (lines: readonly Line[]) => [
    ...lines.flatMap((line, at) => {
      const { statement, turn, isAfterGap } = line.ran;
      const last = lines[at - 1];
      const isSameCall = last?.ran.statement.function === statement.function && last.ran.turn === turn;
      const [first = '', ...rest] = rowsOfLine(line);
      const hasGap = isAfterGap || line.position > (last?.position ?? -1) + 1;
      return [
        ...(isSameCall || !isWhole ? [] : [titleOf(statement.function)]),
        hasGap ? first.replace(' ', '…') : first,
        ...rest,
      ];
    }),
    ...foot,
  ];
  if (all.length === 0) return [chalk.dim('  None of your statements ran.'), ...foot];
  if (isWhole) return format(all);
  let shown: Line[] = [];
  for (const line of byNeed(all)) {
    const more = [...shown, line].sort((a, b) => a.position - b.position);
    if (shown.length === 0 || format(more).join('\n').split('\n').length <= rows) shown = more;
  }
  return format(shown);
}

function labelOf({ statement: { file, line } }: Ran): string {
  return placeOf({ file: basename(file), line });
}

/** The lines with changes and their callers, the conditions of these functions, other conditions, and the rest. Later rounds come last. */
function byNeed(lines: readonly Line[]): Line[] {
  const callerOf = ({ position, ran: { depth, turn } }: Line) =>
    lines.findLast((each) => each.position < position && each.ran.turn === turn && each.ran.depth < depth) ?? [];
  const rounds = groupBy(lines, ({ ran }) => ran.statement);
  const isNew = (line: Line) =>
    rounds.get(line.ran.statement)?.find(({ ran }) => ran.outcome === line.ran.outcome) === line;
  const changing = lines.filter(({ writes }) => writes.length > 0);
  const main = changing.filter(isNew).flatMap((line) => [line, callerOf(line)].flat());
  const writers = new Set(main.map(({ ran }) => ran.statement.function));
  const fresh = lines.filter(isNew);
  const conditions = fresh.filter(({ ran }) => isCondition(ran));
  const guards = conditions.filter(({ ran }) => writers.has(ran.statement.function));
  return [...new Set([...main, ...guards, ...changing, ...conditions, ...fresh, ...lines])];
}

function linesOf(
  code: CodeOfRun | ParsedCode,
  step: RecordedStep,
  writes: readonly Write[],
  hidesRaft: boolean,
): Line[] {
  const helpers = code.helpersIn(step);
  // A statement goes on after each of its calls. Without the calls, its last part stands for all.
  const recorded = code
    .ranIn(step)
    .filter(({ statement }) => !helpers.has(statement.function) && !(hidesRaft && isOfRaft(statement)))
    .filter((ran, position, list) => isCondition(ran) || list[position + 1]?.statement !== ran.statement);
  const all = 'stmtOf' in code ? inSourceOrder(recorded, code) : recorded;
  const rounds = groupBy(all, ({ statement }) => statement);
  const written = groupBy(writes, ({ site }) => code.statementAt(site));
  const lines: Line[] = [];
  let position = 0;
  for (const [at, ran] of all.entries()) {
    const own: readonly Ran[] = rounds.get(ran.statement) ?? [];
    const made = written.get(ran.statement) ?? [];
    // The record does not tell in which round a change was made, unless each round has made one.
    const isOneEach =
      step.writes !== undefined &&
      made.length === own.length &&
      new Set(made.map(({ path }) => shapeOf(path))).size === 1;
    const mine = isOneEach ? [made[own.indexOf(ran)]!] : ran === own.at(-1) ? [...made] : [];
    const unsure = !isOneEach && own.length > 1 && mine.length > 0 ? { rounds: own.length } : {};
    const last = lines.at(-1);
    // In TypeScript a condition and its statement may share a line.
    const isSameLine =
      last?.ran.statement.function === ran.statement.function && last.ran.statement.line === ran.statement.line;
    if (isSameLine && last.ran === all[at - 1] && !isCondition(ran)) {
      Object.assign(last, unsure).writes.push(...mine);
      continue;
    }
    const isAlike = ({ outcome }: Ran) => outcome === ran.outcome;
    if (own.length <= ROUNDS_MAX || mine.length > 0 || ran === own.find(isAlike) || ran === own.findLast(isAlike))
      lines.push({ ran, position, writes: mine, ...unsure });
    position++;
  }
  return lines;
}
