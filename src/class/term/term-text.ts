import { shownLine } from '../../base/shown-text.ts';
import { markOfScore, scoreText, shortMark } from '../../report/mark.ts';
import { shownPerson } from '../people/keys.ts';
import { lastingGroup, type TermDocument, type TermMark, type TermRow } from './term-document.ts';

const NAME_CHARS = 40;
const REVIEW_ITEM_CHARS = 300;

/** The marks of a term as people read them: one line per student, then the open questions. */
export function termText({ assignments, students }: TermDocument): string {
  const rows = [
    ['', ...assignments.map(({ id }) => id), 'total', 'late days'],
    ...students.map((row) => [
      shownLine(shownPerson(row), NAME_CHARS),
      ...row.marks.map((mark) => (mark === null ? '-' : markCell(mark, row))),
      row.score === null ? 'incomplete' : shortMark(markOfScore(row.score, row.points, row.bonus)),
      `${row.lateDaysUsed ?? '?'}`,
      groupText(lastingGroup(row)),
    ]),
  ];
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((cells) => cells[i]?.length ?? 0)));
  const reviewItems = students.flatMap((row) =>
    row.marks.flatMap((mark, i) =>
      mark?.status === 'incomplete'
        ? `  ${assignments[i]?.id}  ${shownLine(row.id, NAME_CHARS)}: ${shownLine(mark.note || 'not all tests have a verdict', REVIEW_ITEM_CHARS)}`
        : [],
    ),
  );
  return [
    ...rows.map((cells) => `  ${cells.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join('  ')}`.trimEnd()),
    ...(reviewItems.length === 0 ? [] : ['', 'open marks', ...reviewItems]),
    '',
  ].join('\n');
}

function markCell(mark: TermMark, row: TermRow): string {
  const { status, score, bonus, labels = [], lateDaysUsed, group } = mark;
  const remarks = [
    ...labels,
    lateDaysUsed > 0 && `${lateDaysUsed} d`,
    lastingGroup(row) === undefined && groupText(group),
  ];
  const told = remarks.filter(Boolean).join(', ');
  return `${score === null ? status : scoreText(score, bonus)}${told && ` (${told})`}`;
}

function groupText(group: string | undefined): string {
  return group === undefined ? '' : `group ${shownLine(group, NAME_CHARS)}`;
}
