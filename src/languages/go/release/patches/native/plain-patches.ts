import type { GoLibrary } from '../go-library.ts';
import { addFolder } from './edits.ts';

const TESTING = 'testing/testing.go';

/** Plain Go has these in place of the simulation. They tell `labs` where each test of a package begins and ends. */
export function plainPatches(library: GoLibrary): void {
  addFolder(library, 'no-simulation', 'runtime');
  addFolder(library, 'plain-testing', 'testing');
  library.replace(TESTING, /\blabsIsMain: labsStart\(\)/, 'new M', 'labsIsMain: labsStart() && labsKeepTests(tests)');
  library.replace(TESTING, /\b(\w+)\.Run\(\w+\.Name, \w+\.F\)/, 'loop over the tests', '$1.labsNoteRoot(tests); $&');
  library.prepend(TESTING, 'tRunner', '$1.labsMark("test begins")');
  library.prepend(TESTING, 'T.report', 'defer $this.labsMark("test ends")');
}
