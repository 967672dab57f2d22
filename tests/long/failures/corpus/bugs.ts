import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { SINCE_2025, UNTIL_2024 } from '../../../../reference/planted-bugs/student/index.ts';
import { STYLE_BUGS } from '../../../../reference/styles/bugs/index.ts';
import { RAFT_STYLES } from '../../../../reference/styles/bugs/style-bug.ts';
import type { BuggySolution } from '../explain-bug.ts';

export const IN_TYPESCRIPT = LAB_BUGS.filter(
  ({ patches, control }) => !patches[0].file.startsWith('glomers/') && control === undefined,
).map(({ id, scenario, patches }): [string, BuggySolution] => [
  `typescript/${id}`,
  { solution: 'typescript', test: scenario, patches },
]);
export const IN_GO: [string, BuggySolution][] = [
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
