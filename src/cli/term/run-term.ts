import { EXIT, LabsError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shownLine } from '../../base/shown-text.ts';
import { changesText } from '../../class/grades/mark-changes.ts';
import { shownPerson } from '../../class/people/keys.ts';
import { courseOfSpec } from '../../class/record/grade-spec.ts';
import { inTerm, termFiles } from '../../class/term/conclude-run.ts';
import { settleTerm } from '../../class/term/settle-term.ts';
import type { TermDocument } from '../../class/term/term-document.ts';
import { TERM_NAME, TermFolder } from '../../class/term/term-folder.ts';
import { termWarnings } from '../../class/term/term-warnings.ts';
import { markOfScore, scoreText, shortMark } from '../../report/mark.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import type { ConfigOptions } from '../../round/plan/options.ts';
import { assignmentsOf } from '../../runner/config/assignments.ts';

const NAME_CHARS = 40;
const REVIEW_ITEM_CHARS = 300;

export interface TermOptions extends ConfigOptions {
  reporter: string;
}

/** Runs `labs term` and returns the exit code. */
export async function runTerm(path: string, options: TermOptions): Promise<number> {
  const folder = TermFolder.find(path);
  if (folder === undefined) {
    throw new LabsError('no-term', `${path} is not a folder with a semester’s grades: it has no ${TERM_NAME}`, {
      hint: 'name a folder that `labs grade DIR --assignment ID --out TERM` made',
    });
  }
  const courseOf = () => folder.runs().map(({ spec }) => courseOfSpec(spec).id)[0];
  const config = openConfig({
    path: options.config,
    course: options.course,
    courseOf,
    savedHandout: folder.runs()[0]?.handout,
    names: 'lenient',
    runsNoTest: true,
  });
  if (assignmentsOf(config).length === 0) {
    throw new LabsError('bad-config', `${config.path ?? 'the default config'} has no assignments`, {
      hint: 'name the term’s config with --config',
    });
  }
  const { document, classes, changes } = await inTerm({ folder, config }, () => settleTerm(folder, config));
  const isJson = options.reporter === 'json';
  if (isJson) process.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
  else console.log(`${termText(document)}\n${termFiles(folder)}`);
  printNotes('warning', termWarnings(classes, config));
  if (changes.length > 0) (isJson ? console.error : console.log)(changesText(changes));
  return document.students.some(({ score }) => score === null) ? EXIT.inconclusive : EXIT.passed;
}

/** The marks of a term as people read them: one line per student, then the open questions. */
function termText({ assignments, students }: TermDocument): string {
  const rows = [
    ['', ...assignments.map(({ id }) => id), 'total', 'late days'],
    ...students.map((row) => [
      shownLine(shownPerson(row), NAME_CHARS),
      ...row.marks.map((mark) => {
        if (mark === null) return '-';
        return `${mark.score === null ? mark.status : scoreText(mark.score, mark.bonus)}${mark.lateDaysUsed > 0 ? ` (${mark.lateDaysUsed} d)` : ''}`;
      }),
      row.score === null ? 'incomplete' : shortMark(markOfScore(row.score, row.points, row.bonus)),
      `${row.lateDaysUsed ?? '?'}`,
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
