import { join } from 'node:path';
import { listNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import { lookAtCode, lookAtEach } from '../../class/intake/class-code.ts';
import { courseOfSpec } from '../../class/record/grade-spec.ts';
import type { ClassEntry } from '../../class/record/journal-record.ts';
import { labsOfSpec } from '../../class/record/units.ts';
import type { RunFolder } from '../../class/run/run-folder.ts';
import { glanceAtTests, listTests } from '../../config/handout/list-tests.ts';
import type { Course } from '../../labs/courses/course.ts';
import { labTreeOf } from '../../plan/workspace.ts';
import type { LabTree } from '../../submission/go/go-target.ts';
import { containsLab, folderOf } from '../../submission/go/lab-tree.ts';
import { misfitOf } from '../../submission/go/signatures/misfit.ts';
import { unknownMains } from '../../submission/go/unknown-mains.ts';
import { isPortOf } from '../../testkit/lab-test/lab-test.ts';

/** Warnings for a class that is graded with our ports, if they do not fit the handout of most, or leave out somebody's code. */
export function portsWarnings(
  { spec, codeFolder }: Pick<RunFolder, 'spec' | 'codeFolder'>,
  entries: readonly ClassEntry[],
): string[] {
  const course = courseOfSpec(spec);
  if (!/^\d+$/.test(course.id)) return [];
  const labs = labsOfSpec(spec).map(({ name }) => name);
  const withCode = entries.filter(({ digest }) => digest !== '');
  // What only a few students have is their own.
  const ofMost = (look: (labTree: LabTree | undefined, folder: string) => string[]) => {
    const found = lookAtEach(withCode, codeFolder, (code) => look(labTreeOf(code), code.folder));
    const all = found.flatMap((texts) => [...new Set(texts)]);
    return [...groupBy(all, (text) => text)].flatMap(([text, { length }]) =>
      2 * length > withCode.length ? text : [],
    );
  };
  const unknown = ofMost((labTree, folder) =>
    labTree === undefined
      ? glanceAtTests(folder).map(({ name }) => name)
      : labs.flatMap((lab) => testsWithoutPorts(labTree, lab, course)),
  );
  // The tester of MapReduce differs by the year, and ours adapts to it.
  const misfits = ofMost((labTree) =>
    labs.flatMap((lab) => {
      const misfit = labTree && lab !== 'mapreduce' && containsLab(labTree, lab) && misfitOf(labTree, lab);
      return misfit ? `${misfit.text}${misfit.getsZeros ? ', for which our tests pass zero values' : ''}` : [];
    }),
  );
  const hasOwnMain = (labTree: LabTree | undefined) => labTree !== undefined && unknownMains(labTree.root).length > 0;
  const withMains = (labs.includes('mapreduce') ? withCode : [])
    .filter((entry) => lookAtCode(entry, codeFolder, (code) => hasOwnMain(labTreeOf(code))))
    .map(({ id }) => id);
  const names = listNames(unknown);
  return [
    ...(names === '' ? [] : [`most submissions have tests that labs does not know, and does not grade: ${names}`]),
    ...misfits.map((text) => `in most submissions, ${text}, so correct code may fail`),
    ...(withMains.length === 0
      ? []
      : [
          `our tests of MapReduce run their own main programs instead of those of ${listNames(withMains)}, which differ from MIT’s`,
        ]),
  ].map((text) => `${text}; --handout DIR grades with the tests in your handout`);
}

function testsWithoutPorts(labTree: LabTree, lab: string, { tests }: Course): string[] {
  const folder = folderOf(labTree, lab);
  const ports = tests.filter(({ entry }) => entry.name === lab);
  const listed = folder === undefined ? [] : listTests(join(labTree.root, folder), { machine: 'wasm' }, 0);
  return listed.flatMap(({ name }) => (ports.some((port) => isPortOf(port, name)) ? [] : name));
}
