import { LAB_BUGS } from '../../reference/planted-bugs/labs/index.ts';
import { PARTS } from '../../src/labs/registry.ts';
import { page, table } from './markdown.ts';

/** The list of the bugs that are planted in the labs, by part. */
export function plantedBugsPage(): string {
  const controls = LAB_BUGS.filter(({ control }) => control !== undefined);
  const bugs = LAB_BUGS.filter(({ control }) => control === undefined);
  return page(
    '# Planted bugs',
    [
      `These ${bugs.length} bugs are patches of the TypeScript reference solutions. For each one, CI checks with seed 1 that the`,
      'test in its row fails, and for a property that the bug violates (`tests/long/selfcheck.test.ts`). The bugs were written',
      'with the tests in view; [Results](results.md) has the figures for bugs that were not.',
    ].join('\n'),
    [
      '```sh',
      'labs demo R21                        # show the failure and its explanation',
      'labs selfcheck R21 --page R21.md     # run 20 seeds, and list every test that catches the bug',
      '```',
    ].join('\n'),
    'Both commands need the [reference solutions](../internals/reference-solutions.md#installing-them). `labs selfcheck` takes\n`--course` for a part that the labs of 2022 lack.',
    ...PARTS.flatMap(({ name: part }) => {
      const rows = bugs
        .filter((bug) => bug.part === part)
        .map(({ id, name, bug, rule, scenario }) => [`${id} ${name}`, bug, rule, `\`${scenario}\``]);
      return rows.length === 0 ? [] : [`## ${part}`, table(['bug', 'mistake', 'rule', 'caught by'], rows)];
    }),
    '## Controls',
    'A control looks like a bug but violates nothing, so every test must pass with it.',
    table(
      ['control', 'change', 'why it is harmless'],
      controls.map(({ id, name, bug, control = '' }) => [`${id} ${name}`, bug, control]),
    ),
  );
}
