import { LAB_BUGS } from '../../reference/planted-bugs/labs/index.ts';
import { groupBy } from '../../src/base/group-by.ts';
import { PARTS, TESTS } from '../../src/labs/registry.ts';
import { page } from './markdown.ts';

/** The bugs that are planted in the labs, by lab and test. Only the first bug of each test is listed. */
export function plantedBugsPage(): string {
  const bugs = LAB_BUGS.filter(({ control }) => control === undefined);
  // The test `swarm` catches bugs of all kinds, so none of them is typical of it.
  const typical = bugs.filter(({ scenario }) => !scenario.endsWith('/swarm'));
  return page(
    '# Planted bugs',
    [
      `To check our tests, we plant ${bugs.length} bugs in the TypeScript reference solutions, one at a time. Each line names a test,`,
      'and one bug that loses points in it. If a student fails a test, look here for a typical cause.',
    ].join('\n'),
    'With this package installed beside `labs`, you can run any of these bugs:',
    [
      '```sh skip=clone',
      'labs demo R21                        # show the mistake, the failure and its explanation',
      'labs selfcheck R21 --page R21.md     # list the tests that catch the bug',
      'labs selfcheck raft/log              # try all bugs of a part',
      '```',
    ].join('\n'),
    'We knew the tests when we wrote these bugs, so the list does not show how many other bugs the tests catch.',
    ...[...groupBy(PARTS, headingOf)].flatMap(([heading, parts]) => {
      const ofParts = parts.flatMap(({ name }) => typical.filter(({ part }) => part === name));
      const lines = [...groupBy(ofParts, ({ scenario }) => scenario)].map(
        ([test, [{ id, bug }]]) => `- \`${test}\` (${id}): ${bug}`,
      );
      return lines.length === 0 ? [] : [`## ${heading}`, lines.join('\n')];
    }),
  );
}

function headingOf({ name: part }): string {
  const test = TESTS.find(({ name }) => name.startsWith(`${part}/`));
  return test.entry.standalone ? 'Gossip Glomers' : test.entry.name;
}
