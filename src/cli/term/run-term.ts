import { EXIT, LabsError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { changesText } from '../../class/grades/mark-changes.ts';
import { courseOfSpec } from '../../class/record/grade-spec.ts';
import { inTerm, termFiles } from '../../class/term/conclude-run.ts';
import { settleTerm } from '../../class/term/settle-term.ts';
import { TERM_NAME, TermFolder } from '../../class/term/term-folder.ts';
import { termText } from '../../class/term/term-text.ts';
import { termWarnings } from '../../class/term/term-warnings.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import type { ConfigOptions } from '../../round/plan/options.ts';
import { assignmentsOf } from '../../runner/config/assignments.ts';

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
