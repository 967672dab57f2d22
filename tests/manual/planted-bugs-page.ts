import { LAB_BUGS } from '../../reference/planted-bugs/labs/index.ts';
import { PARTS } from '../../src/labs/registry.ts';
import { page } from './markdown.ts';

/** The list of the bugs that are planted in the labs, by part. */
export function plantedBugsPage(): string {
  const controls = LAB_BUGS.filter(({ control }) => control !== undefined);
  const bugs = LAB_BUGS.filter(({ control }) => control === undefined);
  return page(
    '# Planted bugs',
    [
      `To check our tests, we plant these ${bugs.length} bugs in the TypeScript reference solutions, one at a time. Each line gives a`,
      'bug’s id, the mistake, and a test in which it costs points. If your code fails a test, search this page for the test’s name to',
      'see typical mistakes. A _clerk_ is a client of a service. The _duplicate table_ records each client’s latest request, so that',
      'a retry is not executed twice. A _shard_ is a subset of the keys, and a _configuration_ assigns each shard to a _group_ of servers.',
    ].join('\n'),
    'With the [reference solutions](../install.md#the-reference-solutions) installed, you can run any of these bugs:',
    [
      '```sh skip=clone',
      'labs demo R21                        # show the failure and its explanation',
      'labs selfcheck R21 --page R21.md     # list the tests that catch the bug',
      '```',
    ].join('\n'),
    [
      '`labs selfcheck` uses the labs of 2022 unless you give `--course`. We knew the tests when we wrote these bugs, so see',
      '[Results](results.md) for how many other bugs the tests catch.',
    ].join('\n'),
    ...PARTS.flatMap(({ name: part }) => {
      const lines = bugs
        .filter((bug) => bug.part === part)
        .map(({ id, bug, scenario }) => `- **${id}** ${bug} (\`${scenario}\`)`);
      return lines.length === 0 ? [] : [`## ${part}`, lines.join('\n')];
    }),
    '## Controls',
    'A control is a change that looks like a bug but is harmless. Every test must still pass.',
    controls.map(({ id, bug, control }) => `- **${id}** ${bug} Why this is harmless: ${control}`).join('\n'),
  );
}
