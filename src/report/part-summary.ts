import type { ChalkInstance } from 'chalk';
import { showNumber } from '../base/show-number.ts';
import { wrapText } from '../base/wrap-text.ts';
import type { PartReport } from './document.ts';
import { countVerdicts, outcomesOfPart, type TestOutcome } from './test-outcome.ts';

/** A part's title and points, and a line for each kind of its tests. Their numbers add up to the tally. */
export function partSummary(part: PartReport, paint: ChalkInstance, columns?: number): string {
  const outcomes = outcomesOfPart(part);
  const points = `${showNumber(part.earned)} of ${showNumber(part.points)} points`;
  const kinds = [
    { name: 'the course’s tests', own: outcomes.filter(({ shown }) => shown.suite === 'course') },
    { name: 'stricter tests', own: outcomes.filter(({ shown }) => shown.suite === 'extra') },
    { name: 'tests', own: outcomes.filter(({ shown }) => shown.suite === undefined) },
  ].filter(({ own }) => own.length > 0);
  const figures = outcomes.flatMap(({ id, shown }) => (shown.figures === undefined ? [] : `${id}: ${shown.figures}`));
  const lines = kinds.map(({ name, own }) => ({ own, text: `${name}: ${countsText(own)}` }));
  const folded = outcomes.every(({ verdict }) => verdict === 'passed')
    ? [{ own: outcomes, text: lines.map(({ text }) => text).join('; ') }]
    : lines;
  return [
    `${paint.bold(`${part.id}  ${part.title}`)}   ${paint.dim(points)}`,
    ...folded.map(({ own, text }) => wrapText(`  ${markOf(own, paint)} `, text, columns, 4)),
    ...figures.map((text) => paint.dim(wrapText('    ', text, columns))),
  ].join('\n');
}

function countsText(outcomes: readonly TestOutcome[]): string {
  const { passed, undecided, skipped } = countVerdicts(outcomes);
  const further = outcomes.filter(({ isFurtherFailure }) => isFurtherFailure).length;
  return [
    `${passed} of ${outcomes.length} pass`,
    further > 0 && `${further} ${further === 1 ? 'fails' : 'fail'} only our stricter checks`,
    undecided > 0 && `${undecided} could not be judged`,
    skipped > 0 && `${skipped} skipped`,
  ]
    .filter(Boolean)
    .join('; ');
}

function markOf(outcomes: readonly TestOutcome[], paint: ChalkInstance): string {
  const { failed, undecided, skipped } = countVerdicts(outcomes);
  if (failed + undecided > 0) return paint.red('✗');
  return skipped > 0 ? paint.dim('–') : paint.green('✓');
}
