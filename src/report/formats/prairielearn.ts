import type { ReportFormat } from '../format.ts';
import { machineNote } from '../machine-note.ts';
import { markOf, markText } from '../mark.ts';
import { markedText, outcomeLine } from '../outcome-text.ts';
import { outcomesOf, undecidedNote } from '../test-outcome.ts';

/**
 * PrairieLearn's `results.json`. `gradable` is false when the submission does not build or the harness failed. Such a
 * submission does not use up one of the student's attempts.
 *
 * @see https://prairielearn.readthedocs.io/en/latest/externalGrading/
 */
export const prairielearn: ReportFormat = {
  name: 'prairielearn',
  // PrairieLearn drops the whole result beyond 1 MB.
  maxBytes: 1_000_000,
  showsAll: true,
  render(document, facts) {
    const { earned, points } = document.summary;
    const outcomes = outcomesOf(document);
    const note = undecidedNote(outcomes);
    const build = outcomes.find(({ shown }) => shown.status === 'build-error');
    const errors = [
      ...(note === undefined ? [] : [note]),
      ...(build === undefined ? [] : [build.shown.failure?.message ?? 'the submission does not build']),
    ];
    const results = {
      gradable: errors.length === 0,
      score: errors.length > 0 || points === 0 ? 0 : Math.min(1, earned / points),
      ...(errors.length === 0 ? {} : { format_errors: errors }),
      message: [markText(markOf(document.parts)), machineNote(document)].filter(Boolean).join('. '),
      tests: outcomes.map((test) => ({
        name: test.id,
        description: test.title,
        points: test.earned,
        max_points: test.points,
        message: outcomeLine(test),
        output: test.verdict === 'passed' ? '' : markedText(test, facts),
      })),
    };
    return `${JSON.stringify(results)}\n`;
  },
};
