// The explanation of every planted bug, as a text file with its faulty lines. `npx vitest -u` stores the files again, and their
// diff shows what a change has done.

import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { SINCE_2025, UNTIL_2024 } from '../../../../reference/planted-bugs/student/index.ts';
import { STYLE_BUGS } from '../../../../reference/styles/bugs/index.ts';
import { RAFT_STYLES } from '../../../../reference/styles/bugs/style-bug.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { LINE_ROLES } from '../../../../src/testkit/lab-test/root-cause.ts';
import { hasGo } from '../../../go/has-go.ts';
import { textOf } from '../../../scenario/search/explained.ts';
import type { Shard } from '../../../shard.ts';
import { type BuggySolution, explanationIn, planted } from '../explain-bug.ts';
import { renameIdentifiers } from '../rename.ts';

/** A row of the screen that quotes a line. */
const QUOTE = new RegExp(`^ +(?:(?:place|${LINE_ROLES.join('|')}) +)?(\\S+\\.(?:go|ts):\\d+): .*`, 'gm');
/** So many lines are in the report of `labs test`. */
const REPORTED = 3;
/** The bugs whose renamed copies get other lines. In R02, only its name tells that a number on the disk is the vote. */
const NEEDS_NAMES = [
  'typescript/R02',
  'typescript/R50',
  'typescript/R62',
  'heartbeats/a-leader-waits-for-all-followers-before-it-sends-again',
];
/** Another compiler plays other runs, and makes code for other lines. */
const STORED_WITH = 'go1.26.8';

const IN_TYPESCRIPT = LAB_BUGS.filter(
  ({ patches, control }) => !patches[0].file.startsWith('glomers/') && control === undefined,
).map(({ id, scenario, patches }): [string, BuggySolution] => [
  `typescript/${id}`,
  { solution: 'typescript', test: scenario, patches },
]);
const IN_GO: [string, BuggySolution][] = [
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

const linesOf = (full) => full?.suspects.slice(0, REPORTED).map(({ file, line }) => `${file}:${line}`);

export function defineTests(shard: Shard): void {
  describe.each([
    ['TypeScript', IN_TYPESCRIPT, true, true],
    [
      'Go',
      IN_GO,
      hasGo(),
      hasGo() && execFileSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).trim() === STORED_WITH,
    ],
  ])('planted bugs in %s', (_, bugs, canRun, isStored) => {
    const own = shard(bugs);
    const reportedLines = new Map<BuggySolution, string[] | undefined>();

    test.skipIf(!isStored).each(own)('%s is explained as stored', async (name, bug) => {
      const { folder, faults } = planted(bug);
      const full = await explanationIn(folder, bug);
      reportedLines.set(bug, linesOf(full));
      const { failure, hint = '', history } = full ?? {};
      const quotes = [...(full ? textOf(full) : '').matchAll(QUOTE)].map(
        ([quote, place]) =>
          `${faults.some((fault) => `/${fault}`.endsWith(`/${place}`)) ? '>' : ' '} ${quote.trim().replace(/^([a-z]+) +/, '$1 ')}`,
      );
      const lines = [
        `fault: ${faults.join(' ')}`,
        failure?.message ?? 'no failure with statements',
        ...hint.split('\n', 1),
        ...(history ? [`history of ${history.subject}`] : []),
        ...quotes,
      ];
      await expect(`${lines.join('\n').trim()}\n`).toMatchFileSnapshot(
        packagePath('tests', 'fixtures', 'explanations', `${name.toLowerCase()}.txt`),
      );
    });

    test.skipIf(!canRun).each(own.filter((row) => bugs.indexOf(row) % 6 === 0))(
      '%s shows the same first lines with every identifier renamed',
      async (name, bug) => {
        const copy = planted(bug).folder;
        expect(renameIdentifiers(copy)).toBeGreaterThan(100);
        const renamed = linesOf(await explanationIn(copy, bug));
        const lines = reportedLines.get(bug) ?? linesOf(await explanationIn(planted(bug).folder, bug));
        if (NEEDS_NAMES.includes(name)) expect(renamed).not.toEqual(lines);
        else expect(renamed).toEqual(lines);
      },
    );
  });
}
