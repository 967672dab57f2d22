import { existsSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { groupsOf } from '../../../base/group-by.ts';
import { type Course, originalCourse, withPolicy } from '../../../labs/courses/course.ts';
import type { ListedTest } from '../../../runner/config/handout-reader.ts';
import type { LoadedConfig } from '../../../runner/config/load-config.ts';
import { requiredPoints } from '../../../runner/config/resolve-config.ts';
import { isPortOf, type LabTest, type OriginalTest, partOf, repeatsTest } from '../../../testkit/lab-test/lab-test.ts';
import type { MachineName, Original } from '../../../testkit/lab-test/original.ts';
import { policyOf } from '../../../testkit/lab-test/policy.ts';
import { containsLab, findLabTree, folderOf, type LabTree, labFolders } from '../build/go-target.ts';
import { rootOf } from '../build/go-test/go-package.ts';
import { misfitOf } from '../build/signatures/misfit.ts';
import { goFiles } from '../build/source-files.ts';
import { folderWith } from '../glomers/go-module.ts';
import { glanceAtTests, isBuilt, listTests, nameTests, partInName, usualPart } from './list-tests.ts';
import { settingsOf } from './resolve-handout.ts';
import { testBuild } from './test-build.ts';

/** The top of the Go code to which a folder belongs. */
export function topOf(folder: string): string {
  return findLabTree(folder)?.moduleFolder ?? (goFiles(folder).length > 0 ? rootOf(folder) : folder);
}

/** Tells whether a folder has Go tests, in a handout for which we have no ports at all. */
export function lacksPorts(folder: string): boolean {
  const labTree = findLabTree(folder);
  const hasTests = (top: string) => glanceAtTests(top).some(({ leftOut }) => leftOut === undefined);
  if (labTree === undefined) {
    // A home folder may have any number of projects below it.
    const isProject = folderWith('go.mod', folder, undefined) !== undefined || goFiles(folder).length > 0;
    return (isProject || existsSync(join(folder, 'src')) || folder.endsWith(`${sep}src`)) && hasTests(folder);
  }
  const labs = labFolders(labTree).filter((name) => existsSync(join(labTree.root, name)));
  // Our ports of MapReduce need no Raft.
  const hasOtherRaft = () => !containsLab(labTree, 'mapreduce') && misfitOf(labTree, 'raft')?.getsZeros === false;
  return (labs.length === 0 || hasOtherRaft()) && hasTests(labTree.moduleFolder);
}

/**
 * Adds the tests of a student's copy of MIT's handout to the course. Each gets its ports, which keep the points. In a
 * new lab, and in one that the ports do not fit, each test has one point. Every id of a port keeps its meaning.
 */
export function withOwnTests(config: LoadedConfig, labTree: LabTree, machine: MachineName): LoadedConfig {
  const { course } = config;
  const listed = listTests(labTree.moduleFolder, testBuild(machine, config.race));
  const labs = labsWithTests(config, labTree, listed.filter(isBuilt));
  const ofNewLabs = testsOfNewLabs(course, labTree, listed);
  const parts = new Map([
    ...labs.flatMap(({ ports, own }) => own.map((test) => [test, partFor(test, ports, own)] as const)),
    ...ofNewLabs.map((test) => [test, usualPart(test)] as const),
  ]);
  const named = nameTests([...parts.keys()], (test) => parts.get(test) ?? '');
  const hasPort = (test: ListedTest) =>
    labs.some(({ ports, own }) => own.includes(test) && ports.some((port) => isPortOf(port, test.name)));
  const originals = [...named].map(
    ([test, original]): Original => ({
      ...original,
      ...settingsOf(test, original, { ...config, machine }),
      ...(hasPort(test) && { hasKnownDeadlines: true }),
      ...(test.leftOut === 'plugins' && { needsPlugins: true }),
    }),
  );
  const ofHandout = withPolicy(originalCourse(originals), policyOf(config));
  const withPorts = (test: OriginalTest): OriginalTest => {
    const ours = labs.find(({ path }) => path === test.entry.goPackage)?.ports ?? [];
    const ports = ours.filter((port) => repeatsTest(port, test));
    const isLong = ports.some((port) => port.isLong);
    return { ...test, followsYear: true, ports, isLong, ...(ours[0] && { lab: ours[0].entry }) };
  };
  const added = { ...ofHandout, tests: ofHandout.tests.filter((test) => test.kind === 'original').map(withPorts) };
  if (config.originals === false) return { ...config, course: { ...course, unlisted: added.tests } };
  const misfits = labs.flatMap((lab) => {
    // The tester of MapReduce differs by the year, and ours adapts to it.
    const misfit = lab.name === 'mapreduce' ? undefined : misfitOf(labTree, lab.name);
    return misfit === undefined ? [] : { ...lab, misfit };
  });
  const displaced = ({ entry }: LabTest) => misfits.some(({ name }) => name === entry.name);
  const newParts = added.parts.filter(({ id }) => !course.parts.some((part) => part.id === id));
  const alone = added.tests.flatMap((test) => {
    const reason = misfits.find(({ path }) => path === test.entry.goPackage)?.misfit.text;
    if (reason !== undefined) return { ...test, ports: [], misfit: reason };
    if (test.lab === undefined) return test;
    return newParts.some(({ id }) => id === partOf(test.id)) ? { ...test, points: 0 } : [];
  });
  const tests = [...course.tests.filter((test) => !displaced(test)), ...alone];
  const all = [...course.parts, ...newParts].sort((a, b) => (a.id < b.id ? -1 : 1));
  return {
    ...config,
    leftOut: listed.filter((test) => !isBuilt(test)),
    course: {
      ...course,
      parts: all,
      tests: all.flatMap(({ id }) => tests.filter((test) => partOf(test.id) === id)),
      fuzzTests: course.fuzzTests.filter((test) => !displaced(test)),
      unlisted: [
        ...added.tests.filter(({ id }) => !alone.some((test) => test.id === id)),
        ...[...course.tests, ...course.fuzzTests].filter(displaced),
      ],
    },
    parts: Object.fromEntries(
      all.map(({ id }) => [
        id,
        pointsOf(
          config.parts[id],
          tests.filter((test) => partOf(test.id) === id),
        ),
      ]),
    ),
  };
}

/**
 * A new lab is a package that we do not know, in which the names of tests end with the number of a lab that the year lacks. Other
 * unknown packages may be the student's own.
 */
function testsOfNewLabs({ parts }: Course, labTree: LabTree, listed: readonly ListedTest[]): ListedTest[] {
  const known = labFolders(labTree).map((name) => join(labTree.root, name));
  const others = listed.filter((test) => !test.leftOut && !known.includes(join(labTree.moduleFolder, test.package)));
  return groupsOf(others, (test) => test.package).flatMap((tests) => {
    const numbers = tests.flatMap((test) => partInName(test)?.[0] ?? []);
    return numbers.length > 0 && parts.every(({ id }) => !numbers.includes(id.charAt(0))) ? tests : [];
  });
}

function labsWithTests({ course }: LoadedConfig, labTree: LabTree, listed: readonly ListedTest[]) {
  return [...new Set(course.tests.map(({ entry }) => entry.name))].flatMap((name) => {
    const folder = folderOf(labTree, name);
    const path = folder && relative(labTree.moduleFolder, join(labTree.root, folder)).replaceAll(sep, '/');
    const own = listed.filter(
      (test) => test.package === path && test.leftOut === (name === 'mapreduce' ? 'plugins' : undefined),
    );
    return own.length === 0 ? [] : { name, path, own, ports: course.tests.filter(({ entry }) => entry.name === name) };
  });
}

/** The part in a test's name. If the handout numbers its parts otherwise, or not at all, its port decides, or the test above it. */
function partFor(test: ListedTest, ports: readonly LabTest[], ofPackage: readonly ListedTest[]): string {
  const ids = ports.map(({ id }) => partOf(id));
  const written = partInName(test);
  if (written !== undefined && ids.includes(written)) return written;
  const alike = written === undefined ? [test] : [test, ...ofPackage.filter((each) => partInName(each) === written)];
  const [port] = alike.flatMap(({ name }) => ports.filter((each) => isPortOf(each, name)));
  if (port !== undefined) return partOf(port.id);
  const above = ofPackage[ofPackage.indexOf(test) - 1];
  if (written === undefined && above?.file === test.file) return partFor(above, ports, ofPackage);
  const last = ids.at(-1) ?? '';
  return written !== undefined && written[0] === last[0] ? written : last;
}

type Points = LoadedConfig['parts'][string];

function pointsOf(part: Points | undefined, own: readonly LabTest[]): Points {
  if (part !== undefined && own.every(({ original }) => original === undefined)) return part;
  const worth = own.map(({ id, original, points }) => [id, original ? points : part?.tests[id]] as const);
  const tests = Object.fromEntries(worth.flatMap(([id, points]) => (points === undefined ? [] : [[id, points]])));
  const optional = part?.optional ?? [];
  return { requires: [], ...part, tests, optional, points: requiredPoints({ tests, optional }) };
}
