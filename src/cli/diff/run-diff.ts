import chalk from 'chalk';
import { EXIT } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shownLine } from '../../base/shown-text.ts';
import { classWarnings } from '../../class/grades/class-warnings.ts';
import { type ClassComparison, compareClasses, type GradeChange } from '../../class/grades/compare-classes.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { scoreText } from '../../report/mark.ts';

const ADJUSTMENT_CHARS_MAX = 400;

/** Runs `labs diff` and returns the exit code. */
export function runDiff(before: string, after: string, { reporter }: { reporter: string }): number {
  const [one, other] = [RunFolder.open(before), RunFolder.open(after)];
  const [first, second] = [one.readGrades(), other.readGrades()];
  const comparison = compareClasses(first, second);
  const [was, is] = [first.run.labsVersion, second.run.labsVersion];
  if (was !== is)
    printNotes('note', [`${before} was made by labs ${was}, and ${after} by labs ${is}, whose tests differ`]);
  const [goWas, goIs] = [first, second].map(({ run }) => run.goVersions?.join(' and '));
  if (goWas !== undefined && goIs !== undefined && goWas !== goIs)
    printNotes('note', [`${before} was graded with Go ${goWas}, and ${after} with Go ${goIs}`]);
  printNotes('warning', new Set([...classWarnings(first, one.spec), ...classWarnings(second, other.spec)]));
  if (reporter === 'json') process.stdout.write(`${JSON.stringify({ version: 1, ...comparison }, null, 2)}\n`);
  else console.log(comparisonText(comparison));
  return EXIT.passed;
}

function comparisonText({ lowered, raised, other, onlyBefore, onlyAfter, unchanged }: ClassComparison): string {
  const shown = (ids: readonly string[]) => ids.map((id) => shownLine(id));
  return [
    ...section('lowered', lowered.map(changeText), chalk.red),
    ...section('raised', raised.map(changeText), chalk.green),
    ...section('changed otherwise', other.map(changeText), chalk.yellow),
    ...section('only in the first run', shown(onlyBefore), chalk.yellow),
    ...section('only in the second run', shown(onlyAfter), chalk.yellow),
    `${lowered.length} lowered, ${raised.length} raised, ${unchanged} unchanged`,
  ].join('\n');
}

function section(title: string, lines: readonly string[], paint: (text: string) => string): string[] {
  return lines.length === 0 ? [] : [paint(title), ...lines.map((line) => `  ${line}`), ''];
}

function changeText({ id, before, after, bonus, tests, adjustments }: GradeChange): string {
  const shown = (score: number | null, own?: number) => (score === null ? 'no score' : scoreText(score, own));
  const marked = (mark: string, lines: readonly string[] = []) =>
    lines.map((line) => `${mark}: ${shownLine(line, ADJUSTMENT_CHARS_MAX)}`);
  return [
    `${shownLine(id)}: ${shown(before, bonus?.before)} → ${shown(after, bonus?.after)}`,
    ...tests.map((test) => `${test.id}: ${test.before} → ${test.after}`),
    ...marked('no longer', adjustments?.removed),
    ...marked('new', adjustments?.added),
    ...marked('as before', adjustments?.kept),
  ].join('\n      ');
}
