import { LAB_BUGS } from '../../reference/planted-bugs/labs/index.ts';
import { groupBy } from '../../src/base/group-by.ts';
import { PARTS } from '../../src/labs/registry.ts';
import { page } from './markdown.ts';

/** The bugs that are planted in the labs, by part and test. Only the first bug of each test is described. */
export function plantedBugsPage(): string {
  const bugs = LAB_BUGS.filter(({ control }) => control === undefined);
  return page(
    '# Planted bugs',
    [
      `To check our tests, we plant ${bugs.length} bugs in the TypeScript reference solutions, one at a time. Each line names a test,`,
      'the ids of the bugs that lose points in it, and the mistake of the first of these bugs. If your code fails a test, look here for a typical cause.',
    ].join('\n'),
    'With the [reference solutions](../install.md#the-reference-solutions) installed, you can run any of these bugs:',
    [
      '```sh skip=clone',
      'labs demo R21                        # show the mistake, the failure and its explanation',
      'labs selfcheck R21 --page R21.md     # list the tests that catch the bug',
      '```',
    ].join('\n'),
    'We knew the tests when we wrote these bugs, so see [Results](results.md) for how many other bugs the tests catch.',
    ...PARTS.flatMap(({ name: part }) => {
      const ofPart = bugs.filter((bug) => bug.part === part);
      const lines = [...groupBy(ofPart, ({ scenario }) => scenario)].map(
        ([test, own]) => `- \`${test}\` (${own.map(({ id }) => id).join(', ')}): ${own[0].bug}`,
      );
      return lines.length === 0 ? [] : [`## ${part}`, lines.join('\n')];
    }),
  );
}
