import { peopleIn } from '../people/people-in-table.ts';
import { withoutUnmarkedFeedback } from '../record/migration.ts';
import { lettersOf } from '../tables/columns.ts';
import { answerIn, numberIn, type Table } from '../tables/table.ts';
import { moodleFeedback } from './feedback.ts';
import { type FilledExport, type FillOptions, fillGradebook, type Gradebook, type Sheet } from './gradebook.ts';

/** These lines enclose our feedback, so that the next export replaces only that. They are plain text, which survives any editor. */
const BEGINNING = 'Results from labs:';
const END = 'End of the results from labs.';

const NEEDED_COLUMNS = ['Identifier', 'Grade', 'Last modified (grade)'];

/**
 * Fills grades and feedback into the grading worksheet of an assignment in Moodle.
 *
 * @throws LabsError when the table is no worksheet for points, or has no student of this class.
 */
export function fillMoodleWorksheet(
  table: Table,
  { submissions }: Gradebook,
  { scale }: Pick<FillOptions, 'scale'>,
): FilledExport {
  const people = peopleIn(table);
  const first = table.rows.find((row) => table.cell(row, 'maximum_grade') !== '');
  const maximum = first === undefined ? '' : table.cell(first, 'maximum_grade');
  if (table.kind !== 'worksheet of Moodle' || table.column('grade') < 0 || maximum === '') {
    const hint =
      'choose "Download grading worksheet" in an assignment that is graded in points, with Moodle set to English';
    throw table.wrongHeader('expected the columns Identifier, Grade and Maximum Grade, with points in the last', hint);
  }
  if (numberIn(maximum) === undefined)
    throw table.wrong(first ?? table.header, 'maximum_grade', `expected the assignment’s points, but got '${maximum}'`);
  const feedback = table.column('feedback_comments');
  const sheet: Sheet = {
    table,
    people,
    column: table.column('grade'),
    points: numberIn(maximum),
    hasDecimalComma: /,\d+$/.test(maximum),
    whyLocked: (row) => (answerIn(table.cell(row, 'grade_can_be_changed')) === false ? 'locked in Moodle' : undefined),
    refusesMorePoints: true,
    moreCells: (grade, { cells }) =>
      feedback < 0 ? [] : [[feedback, withFeedback(cells[feedback] ?? '', moodleFeedback(grade))]],
  };
  const { cells, ...filled } = fillGradebook(sheet, submissions, { scale });
  return { ...filled, text: table.excerpt(cells) };
}

/** What would make Moodle refuse the upload of this worksheet (`mod/assign/feedback/offline/importgradeslib.php`). */
export function worksheetWarnings({ file, header, separator }: Table): string[] {
  // Moodle expects the headers in the user's language.
  const isEnglish = header.cells.some((name) => lettersOf(name) === 'maximumgrade');
  const absent = isEnglish ? NEEDED_COLUMNS.filter((name) => !header.cells.includes(name)) : [];
  return [
    ...absent.map(
      (name) =>
        `Moodle will refuse the upload, because ${file} has no column '${name}'; download the worksheet again, and keep its columns`,
    ),
    ...(separator === ';' ? [`${file} has semicolons, so choose that separator when you upload the worksheet`] : []),
  ];
}

/** Puts our feedback into a comment, and keeps what the staff have written around it. */
function withFeedback(comment: string, feedback: string): string {
  const html = feedback.replaceAll('\n', '<br>');
  const ours = [BEGINNING, html, END].join('<br>');
  // The outermost lines count, because a submission's error message may imitate them.
  const [from, to] = [comment.indexOf(BEGINNING), comment.lastIndexOf(END)];
  if (from >= 0 && to > from) return comment.slice(0, from) + ours + comment.slice(to + END.length);
  const ofStaff = withoutUnmarkedFeedback(comment, html);
  return ofStaff === '' ? ours : `${ofStaff}<br><br>${ours}`;
}
