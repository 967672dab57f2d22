import { withoutWithheld } from '../combine-documents.ts';
import type { ReportFacts, ReportFormat } from '../format.ts';
import { accountText, warningsOf } from '../losses.ts';
import { machineNote } from '../machine-note.ts';
import { markOf, markText } from '../mark.ts';
import { measuresOf, measureTitle } from '../measures.ts';
import { markedText } from '../outcome-text.ts';
import { nameOf, outcomesOf, undecidedNote } from '../test-outcome.ts';
import { verdictsText } from '../verdicts.ts';

const NO_VERDICT = { name: 'No verdict: run the autograder again', score: 0, visibility: 'hidden' } as const;

/**
 * Gradescope's `results.json`. Gradescope has no blank score, but shows students no total while a test is hidden. So
 * every test is visible unless the staff say otherwise, and a hidden one is added if the score does not hold.
 * The top-level `score` is absent, because it would override the sum of the tests.
 *
 * @see https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
export const gradescope: ReportFormat = {
  name: 'gradescope',
  render(document, facts) {
    const outcomes = outcomesOf(document);
    const isComplete = undecidedNote(outcomes) === undefined;
    // Students see the text above the tests at once.
    const shown = withoutWithheld(document, facts);
    const note = undecidedNote(outcomesOf(shown));
    const { verdicts } = shown.summary;
    const machine = machineNote(shown);
    const late = lateness(facts);
    const mark = markOf(shown.parts);
    const output = [
      `labs ${facts.labsVersion}, ${facts.course}`,
      // Gradescope's own total has the bonus in it.
      ...(mark.bonus === undefined
        ? []
        : [`${markText(mark)}${shown === document ? '' : ', without the hidden tests'}`]),
      ...(machine === undefined ? [] : [machine]),
      ...(verdicts === undefined ? [] : [verdictsText(verdicts, facts.isGo)]),
      ...(note === undefined ? [] : [note]),
      ...(late === undefined ? [] : [late.text]),
      ...warningsOf(shown.parts.flatMap(({ tests }) => tests)).map((each) => `\nWARNING: ${accountText(each)}`),
    ];
    const measures = measuresOf(shown).map((measure) => ({
      name: measureTitle(measure),
      value: measure.value,
      order: measure.isHigherBetter ? 'desc' : 'asc',
    }));
    // Every student sees the leaderboard. Its first column ranks, and broken code may well be the cheapest.
    const leaderboard = [{ name: 'score', value: shown.summary.earned, order: 'desc' }, ...measures];
    const results = {
      output: output.join('\n'),
      output_format: 'text',
      test_output_format: 'text',
      test_name_format: 'text',
      visibility: 'visible',
      stdout_visibility: 'hidden',
      execution_time: Math.round((facts.finishedAtMs - facts.startedAtMs) / 1000),
      tests: [
        ...outcomes.map((test) => ({
          name: nameOf(test),
          number: `${test.part}.${test.number}`,
          score: test.earned,
          max_score: test.points,
          // A test without a verdict has neither passed nor failed.
          ...(test.verdict === 'passed' ? { status: 'passed' } : {}),
          ...(test.verdict === 'failed' ? { status: 'failed' } : {}),
          output: markedText(test, facts),
          tags: [test.part, ...(test.shown.suite === undefined ? [] : [test.shown.suite])],
          visibility: facts.visibility?.get(test.id) ?? 'visible',
          extra_data: {
            verdict: test.verdict,
            machine: test.shown.machine,
            seed: test.shown.seed,
            runs: test.runs,
            passed: test.passed,
            digest: test.shown.digest,
          },
        })),
        ...(isComplete ? [] : [NO_VERDICT]),
      ],
      ...(measures.length > 0 && { leaderboard }),
      extra_data: {
        tool: 'labs',
        version: facts.labsVersion,
        is_complete: isComplete,
        bonus: document.summary.bonus,
        ...(late === undefined ? {} : { late_by_ms: late.byMs, is_after_late_due_date: late.isTooLate }),
      },
    };
    return `${JSON.stringify(results, null, 2)}\n`;
  },
};

/**
 * The lateness of the submission, by the time at which it was made, so that a rerun by the staff gives the same result.
 * It changes no points. Undefined when no due date is known.
 */
function lateness({ metadata }: ReportFacts): { byMs: number; isTooLate: boolean; text: string } | undefined {
  if (metadata === undefined || metadata.createdAtMs === null || metadata.dueAtMs === null) return undefined;
  const byMs = Math.max(0, metadata.createdAtMs - metadata.dueAtMs);
  const isTooLate = metadata.lateDueAtMs !== null && metadata.createdAtMs > metadata.lateDueAtMs;
  const minutes = Math.ceil(byMs / 60_000);
  const text =
    byMs === 0
      ? 'submitted on time'
      : `submitted ${Math.floor(minutes / 60)} h ${minutes % 60} min after the due date${isTooLate ? ', and after the late due date' : ''}`;
  return { byMs, isTooLate, text };
}
