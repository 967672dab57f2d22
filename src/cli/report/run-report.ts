import { dirname, join, relative, sep } from 'node:path';
import { EXIT } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { classWarnings, recountWarnings } from '../../class/grades/class-warnings.ts';
import { findGrades, readClassDocument } from '../../class/grades/read-class-document.ts';
import { classPages } from '../../class/pages/class-pages.ts';
import { writePages } from '../../class/pages/write-pages.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import { TermFolder } from '../../class/term/term-folder.ts';
import { termPage } from '../../class/term/term-page.ts';

/** `labs report` writes the pages of a run. Returns the exit code. */
export function runReport(run: string, options: { out?: string }): number {
  const term = TermFolder.find(run);
  if (term !== undefined) {
    const folder = options.out ?? join(run, 'report');
    const href = relative(folder, term.path).split(sep).map(encodeURIComponent).join('/');
    writePages([['index.html', termPage(term.readDocument(), href)]], folder);
    console.log(`${join(folder, 'index.html')}: the term`);
    printNotes(
      'warning',
      term.runs().flatMap(({ spec }) => recountWarnings(spec)),
    );
    return EXIT.passed;
  }
  const document = readClassDocument(run);
  const folder = options.out ?? join(dirname(findGrades(run)), 'report');
  writePages(classPages(document), folder);
  const { submissions } = document.summary;
  console.log(
    `${join(folder, 'index.html')}: the class, with ${submissions} ${submissions === 1 ? 'page' : 'pages'} of submissions`,
  );
  printNotes('warning', classWarnings(document, RunFolder.specIn(dirname(findGrades(run)))));
  return EXIT.passed;
}
