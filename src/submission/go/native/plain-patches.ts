import type { GoLibrary } from '../patches/go-library.ts';
import { addFolder } from './edits.ts';

const TESTING = 'testing/testing.go';

const MARK_SUBTEST = `func (t *T) labsMarkSubtest(kind string) {
	root := &t.common
	for root.parent != nil { root = root.parent }
	if t.level > 1 && root == labsRoot.Load() { labsReport(kind, t.name) }
}`;

/** Plain Go has these in place of the simulation. They tell `labs` where each test of a package begins and ends. */
export function plainPatches(library: GoLibrary): void {
  addFolder(library, 'no-simulation', 'runtime');
  addFolder(library, 'plain-testing', 'testing');
  library.replace(TESTING, /\blabsIsMain: labsStart\(\)/, 'new M', 'labsIsMain: labsStart() && labsKeepTests(tests)');
  library.replace(TESTING, /\b(\w+)\.Run\(\w+\.Name, \w+\.F\)/, 'loop over the tests', '$1.labsNoteRoot(tests); $&');
  library.prepend(
    TESTING,
    'tRunner',
    ({ parameters: [test] }) => `${test}.labsMark("test begins"); ${test}.labsMarkSubtest("test begins")`,
  );
  library.prepend(
    TESTING,
    'T.report',
    ({ receiver }) => `defer ${receiver}.labsMark("test ends"); defer ${receiver}.labsMarkSubtest("test ends")`,
  );
  // Plain Go replays nothing, so the rest holds for every edition, and cannot be in the files that an edition has frozen.
  library.append(TESTING, MARK_SUBTEST);
  library.replace('testing/labs.go', /\bc\.level == 1\b/g, 'report of a result', 'c.level >= 1');
  library.prepend(
    'runtime/labs_reports.go',
    'LabsLack',
    ({ parameters: [what] }) =>
      `if labsIsOn && labsHasPrefix(${what}, "the program ") { LabsReport("no program", ${what}) }`,
  );
}
