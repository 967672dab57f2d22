import { VARIANTS } from '../../../../../reference/variants/index.ts';
import { known } from '../../../../../src/base/assert.ts';
import { packagePath } from '../../../../../src/base/package-path.ts';
import { testsOf } from '../../../../../src/labs/courses/course.ts';
import { findCourse } from '../../../../../src/labs/courses/registry.ts';
import { RAFT_ENTRY } from '../../../../../src/labs/raft/entry.ts';
import { writePatched } from '../../../../../src/runner/submission/source-patch.ts';
import { type LabTest, partOf } from '../../../../../src/testkit/lab-test/lab-test.ts';
import type { Finding } from '../../../../../src/testkit/lab-test/test-run.ts';
import { folderWith } from '../../../../cli/labs.ts';
import { sharedStyle } from '../../../../go/in-style.ts';
import { copyOf, REFERENCES, type Reference, testsIn, type Write } from '../../../../references.ts';
import { SELFCHECK_COURSES } from '../../../../selfcheck-courses.ts';

/** One run of a design. */
export interface Play {
  token: string;
  /** True to record the run, and try every rule of blame on it. That takes several times as long as the run. */
  isExamined?: boolean;
  isDigestStored?: boolean;
}

/** Correct code, and the runs that it must pass. */
export interface Design {
  title: string;
  year: string;
  isGo?: boolean;
  folder(): string;
  /** The values of `--with`. */
  substitutes?: string[];
  plays: Play[];
  /** Names the file with the stored digests. */
  digests?: Pick<Reference, 'name' | 'year' | 'names'>;
  /** Present if `labs grade` makes the runs whose digests are stored. */
  reference?: Reference;
  /** Tells whether the design must not get a warning. A data race is never allowed. */
  forbids?(finding: Finding): boolean;
  /** The tests that the design must fail for its speed. */
  tooSlow?: string[];
}

/** Each of these tests repeats another one's workload, with fewer faults or clients, or only differs in its snapshots. */
const REPEATS = [
  /^kvraft1?\/service\/(concurrent|unreliable|many-partitions-.*|persist-(one-client|concurrent.*|partition))$/,
  /^kvraft1?\/snapshots\/(speed|snapshot-recover-many-clients|snapshot-unreliable(?!.*-linearizable).*)$/,
  /^shardkv\/(concurrent-2|unreliable-1)$/,
  /^shardkv1\/groups\/(many-.*-reliable|one-concurrent-clerk-unreliable)$/,
  /^shardkv1\/concurrent\/partition-recovery-(reliable-clerks|unreliable-no-clerk)$/,
];

/** The sharded services have by far the longest records, so their tests alternate between the languages. Tests with holds need Go. */
function worthExamining(tests: readonly LabTest[], language: 'TypeScript' | 'Go'): LabTest[] {
  const languageAt = (at: number, { holdRuns }: LabTest) => (holdRuns || at % 2 === 0 ? 'Go' : 'TypeScript');
  const distinct = tests.filter(({ name }) => !REPEATS.some((each) => each.test(name)));
  return [...Map.groupBy(distinct, ({ id }) => partOf(id)).values()].flatMap((ofPart) =>
    ofPart.filter((each, at) => !each.name.startsWith('shardkv') || languageAt(at, each) === language),
  );
}

const firstSeed = ({ id }: LabTest) => `${id}@1`;
const withHolds = ({ id }: Pick<LabTest, 'id'>) => `${id}@2~holds.1`;

/** Under holds, one step may run several goroutines, which the rules of blame must tell apart. */
function examinedWithHolds(tests: LabTest[]): Play[] {
  return tests.filter(({ holdRuns }) => holdRuns).map((each) => ({ token: withHolds(each), isExamined: true }));
}

function folderOf(write: Write): () => string {
  return () => {
    const folder = folderWith({});
    write(folder);
    return folder;
  };
}

function ofReference(reference: Reference): Design {
  const { name, year, names, write } = reference;
  const isGo = name === 'go';
  const tests = testsIn(reference);
  // In Go, the styles are examined for the labs of 2026.
  const examined = isGo && year === '2026' ? [] : worthExamining(tests, isGo ? 'Go' : 'TypeScript');
  return {
    title: `the reference ${name} in ${year}: ${names}`,
    year,
    isGo,
    folder: folderOf(write),
    plays: tests.map((each) => ({ token: firstSeed(each), isExamined: examined.includes(each), isDigestStored: true })),
    digests: reference,
    reference,
    forbids: ({ reason }) => !isGo && reason === 'advice',
  };
}

function ofGoWithHolds(year: string, stored: string[], examined: readonly LabTest[] = []): Design {
  const { write } = known(
    REFERENCES.find((each) => each.name === 'go' && each.year === year),
    `reference of ${year}`,
  );
  const ofRules = examinedWithHolds(worthExamining(examined, 'Go'));
  const storedTokens = stored.map((id) => withHolds({ id }));
  const tokens = new Set([...storedTokens, ...ofRules.map(({ token }) => token)]);
  return {
    title: `the reference go in ${year}, with holds`,
    year,
    isGo: true,
    folder: folderOf(write),
    plays: [...tokens].map((token) => ({
      token,
      isExamined: ofRules.some((each) => each.token === token),
      isDigestStored: storedTokens.includes(token),
    })),
    digests: { name: 'go', year, names: 'holds' },
  };
}

/** `tests/long/release/styles` adds the other tests and seeds of a default run. */
function inStyle(style: string, names: string, more: Partial<Design> = {}): Design {
  const examined = worthExamining(testsIn({ year: '2026', names }), 'Go');
  return {
    title: `the style ${style}: ${names}`,
    year: '2026',
    isGo: true,
    folder: () => sharedStyle(style),
    plays: [...examined.map((each) => ({ token: firstSeed(each), isExamined: true })), ...examinedWithHolds(examined)],
    forbids: () => true,
    ...more,
  };
}

/** Runs of the search in which a rule could mistake correct code for a bug. */
const RARE_SITUATIONS = [
  // A leader has entries of its earlier term that it never sent.
  '3D/search@201015v4~holds.1',
  // A step saves one snapshot, and is handed the next.
  '4C/search@901026v4~holds.1',
  // A snapshot equals the last one, and is saved as a delayed request arrives.
  '5A/search@168v9~holds.1',
  // A hold delays the last put of a controller that has crashed.
  '5B/search@42v9~holds.1',
];

/** A design in TypeScript for each course that has some of the wanted tests. */
function inTheirCourses(title: string, isWanted: (test: LabTest) => boolean, more: Partial<Design> = {}): Design[] {
  const parts = Map.groupBy(SELFCHECK_COURSES.values(), ({ course }) => course);
  return [...parts].flatMap(([course, own]) => {
    const tests = own.flatMap(({ id }) => testsOf(course, id)).filter(isWanted);
    if (tests.length === 0) return [];
    const plays = tests.map((each) => ({ token: firstSeed(each) }));
    return { title: `${title} in ${course.id}`, year: course.id, folder: folderOf(copyOf('labs')), plays, ...more };
  });
}

const WITH_DIGESTS = new Set(
  REFERENCES.filter(({ name }) => name === 'labs')
    .flatMap(testsIn)
    .map(({ name }) => name),
);

export const DESIGNS: readonly Design[] = [
  ...REFERENCES.map(ofReference),
  ofGoWithHolds('2022', ['2B/swarm', '3A/swarm', '3B/swarm', '4A/swarm', '4B/swarm'], findCourse('2022').tests),
  ofGoWithHolds('2026', ['4A/swarm', '4B/swarm', '4C/swarm', '5C/swarm']),
  inStyle('event-loop', '1, 2, 3'),
  inStyle('heartbeats', '3'),
  {
    title: 'the style event-loop in rare situations',
    year: '2026',
    isGo: true,
    folder: () => sharedStyle('event-loop'),
    plays: RARE_SITUATIONS.map((token) => ({ token })),
    forbids: () => true,
  },
  ...inTheirCourses('the other labs of the reference', ({ name }) => !WITH_DIGESTS.has(name)),
  ...inTheirCourses('the services on second-raft', ({ entry }) => entry !== RAFT_ENTRY && Boolean(entry.observesRaft), {
    substitutes: [`raft=${packagePath('reference', 'second-raft')}`],
  }),
  ...VARIANTS.flatMap(({ id, lab, patches }) =>
    inTheirCourses(`the variant ${id}`, ({ entry }) => entry.name === lab, {
      folder: folderOf((folder) => {
        copyOf('labs')(folder);
        writePatched(folder, patches);
      }),
    }),
  ),
];

/** Their records are so long that they belong to the second group. Both styles have the same services. */
export const SERVICES_IN_STYLES: readonly Design[] = [
  inStyle('event-loop', '4'),
  inStyle('event-loop', '5'),
  // A Raft that sends entries only with its heartbeats is too slow for the speed tests of the services.
  inStyle('heartbeats', '4B, 5B', { tooSlow: ['4B/speed'], forbids: () => false }),
];
