import { groupBy } from '../base/group-by.ts';
import { showNumber } from '../base/show-number.ts';
import { wrapText } from '../base/wrap-text.ts';
import type { Uncounted } from '../execution/cell-run.ts';
import type { TestReport } from './document.ts';

const REASONS: Readonly<Record<Uncounted, string>> = {
  'event-limit': 'reached the limit of events',
  vacuous: 'exercised too little to show a bug',
  undecided: 'could not be judged',
};

/** A note on each search with runs that neither passed nor failed: their number, and the reasons. */
export function uncountedNotes(runs: readonly TestReport[], columns?: number): string[] {
  const notes = [...groupBy(runs, ({ id }) => id)].flatMap(([id, own]) => {
    const count = own.filter(({ uncounted }) => uncounted !== undefined).length;
    if (count === 0) return [];
    const reasons = Object.entries(REASONS).flatMap(([reason, words]) => {
      const { length } = own.filter(({ uncounted }) => uncounted === reason);
      return length === 0 ? [] : `${showNumber(length)} ${words}`;
    });
    const share = own.length === 1 ? 'the run' : `${showNumber(count)} of ${showNumber(own.length)} runs`;
    return wrapText('note: ', `${share} of ${id} did not count: ${reasons.join(', ')}.`, columns);
  });
  return notes.length === 0 ? [] : [`${notes.join('\n')}\n`];
}
