import type { ReportFormat } from '../format.ts';
import { markOf, shortMark } from '../mark.ts';
import { markedText, outcomeLine } from '../outcome-text.ts';
import { outcomesOf } from '../test-outcome.ts';
import { escapeHtml, overview } from './markdown.ts';

/** The text of Classroom 50's release, `release-body.md`: the exact points, and one row per test. */
export const classroom50Release: ReportFormat = {
  name: 'classroom50-release',
  // GitHub's limit for the body of a release is 125,000 characters.
  maxBytes: 120_000,
  showsAll: true,
  render(document, facts) {
    const rows = outcomesOf(document).map(
      (test) =>
        `<tr><td>${test.id}</td><td>${test.earned} of ${test.points}${test.shown.isOptional ? ' (bonus)' : ''}</td><td>${test.shown.failure ? `\n\n<pre>${escapeHtml(markedText(test, facts))}</pre>\n\n` : escapeHtml(outcomeLine(test))}</td></tr>`,
    );
    return [
      ...overview(document, facts),
      `Exact points: ${shortMark(markOf(document.parts))}. The score in \`result.json\` is made of whole points, each test rounded.`,
      '',
      '<table>',
      ...rows,
      '</table>',
      '',
    ].join('\n');
  },
};
