import { LAB_BUGS } from '../../../../../reference/planted-bugs/labs/index.ts';
import { SINCE_2025, UNTIL_2024 } from '../../../../../reference/planted-bugs/student/index.ts';
import { STYLE_BUGS } from '../../../../../reference/styles/bugs/index.ts';
import { RAFT_STYLES } from '../../../../../reference/styles/bugs/style-bug.ts';
import type { LabBug } from '../../../../../src/round/selfcheck/planted-bug.ts';
import { SELFCHECK_COURSES } from '../../../../selfcheck-courses.ts';
import type { BuggySolution } from '../../../failures/explain-bug.ts';

/** With `expected`, the first seed must fail for one of these properties. */
export type NamedBug = [name: string, bug: BuggySolution & { expected?: readonly string[] }];

const BUGS = LAB_BUGS.filter(({ control }) => control === undefined);
const isOfGlomers = ({ patches }: LabBug) => patches[0].file.startsWith('glomers/');

function named({ id, scenario, patches, expected }: LabBug, course?: string): NamedBug {
  return [`typescript/${id}`, { solution: 'typescript', test: scenario, patches, expected, course }];
}

export const IN_TYPESCRIPT = BUGS.filter((bug) => !isOfGlomers(bug)).map((bug) => named(bug));

/** These have no stored screens. */
export const IN_GLOMERS = BUGS.filter(isOfGlomers).map((bug) => named(bug, SELFCHECK_COURSES.get(bug.part).course.id));

export const IN_GO: NamedBug[] = [
  ...UNTIL_2024.map(({ id, test, patches }) => [`go/${id}`, { solution: 'go', test, patches }]),
  ...SINCE_2025.map(({ id, test, patches }) => [`go/${id}`, { solution: 'go-since-2025', test, patches }]),
  ...RAFT_STYLES.flatMap((solution) =>
    STYLE_BUGS.flatMap(({ test, bug, [solution]: patches }, at) => {
      // Two tests may name the same bug, and each run needs a file of its own.
      const isRepeated = STYLE_BUGS.slice(0, at).some((other) => other.bug === bug && other[solution]);
      const name = (isRepeated ? `${bug} in ${test}` : bug).toLowerCase().replaceAll(/\W+/g, '-');
      return patches ? [[`${solution}/${name}`, { solution, test, patches }]] : [];
    }),
  ),
];

/** The bugs whose screen of `labs explain` is stored, too: some of each lab, and of each kind of failure. */
export const EXPLAINED: ReadonlySet<string> = new Set([
  ...'A01 C01 C09 H01 H10 K01 K02 K03 K14 K22 K35 L01 M01 M08 M15 P01 Q01 R01 R07 R12 R19 R28 R40 R55 S01 S06 S14 S25'
    .split(' ')
    .map((id) => `typescript/${id}`),
  ...'always-truncates fixed-timeout index-only local-get lock-twice longer-log-wins stays-frozen temporary-output'
    .split(' ')
    .map((id) => `go/${id}`),
]);
