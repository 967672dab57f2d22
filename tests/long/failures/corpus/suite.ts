// The screen of `labs test` for every planted bug, with its faulty lines. `npm run renew` stores the files again, and their
// diff shows what a change has done.

import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { remembered } from '../../../../src/base/remembered.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import type { Shard } from '../../../shard.ts';
import { type BuggySolution, explanationIn, planted } from '../explain-bug.ts';
import { renameIdentifiers } from '../rename.ts';
import { IN_GO, IN_TYPESCRIPT } from './bugs.ts';
import { storedText } from './stored-text.ts';

/** So many lines are in the report of `labs test`. */
const REPORTED = 3;
/** The bugs whose renamed copies get other lines. In R02, only its name tells that a number on the disk is the vote. */
const NEEDS_NAMES = [
  'typescript/R02',
  'typescript/R62',
  // Its renamed copy plays another run, and fails another check.
  'typescript/Q04',
  // In so short a run, the values of an AppendEntries fit two readings, and only the names decide.
  'go/commits-old-term',
  'heartbeats/a-leader-waits-for-all-followers-before-it-sends-again',
];
/** Another compiler plays other runs, and makes code for other lines. */
const STORED_WITH = 'go1.27.5';

const linesOf = (full) => full?.suspects.slice(0, REPORTED).map(({ file, line }) => `${file}:${line}`);

export function defineTests(shard: Shard): void {
  // In the same folder, Go compiles only the packages that a bug has changed.
  const folderOf = remembered(() => folderWith({}));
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
      const { folder, faults } = planted(bug, folderOf(bug.solution));
      const full = await explanationIn(folder, bug);
      reportedLines.set(bug, linesOf(full));
      expect(full?.isRefuted ?? false).toBe(false);
      await expect(storedText(full, { folder, faults })).toMatchFileSnapshot(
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
