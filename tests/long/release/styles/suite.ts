import { cpSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { STYLE_BUGS } from '../../../../reference/styles/bugs/index.ts';
import { RAFT_STYLES } from '../../../../reference/styles/bugs/style-bug.ts';
import { remembered } from '../../../../src/base/remembered.ts';
import { writePatched } from '../../../../src/runner/submission/source-patch.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';
import { sharedStyle } from '../../../go/in-style.ts';
import type { Shard } from '../../../shard.ts';
import { SERVICES_IN_STYLES } from '../../round/selfcheck/correct-designs/designs.ts';
import { testDesigns } from '../../round/selfcheck/correct-designs/suite.ts';

/** The bugs that do not get ten seeds. */
const SEEDS = {
  // It escapes with three seeds in a hundred, and two of them are among the first ten.
  'event-loop raft/log/late-confirmations': 100,
  // The leader retries at once, so each run has over 100,000 RPCs.
  'event-loop raft/snapshots/longer-tail': 2,
};

async function runsIn(cwd: string, ...args: string[]) {
  const { stdout, stderr } = await labs([...args, '--course', '2026', '--reporter', 'json'], { cwd });
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout).parts.flatMap(({ tests }) => tests);
}

export function defineTests(shard: Shard): void {
  testDesigns(shard(SERVICES_IN_STYLES));

  describe.skipIf(!hasGo())('solutions in other styles', () => {
    // A Raft that sends entries only with its heartbeats is too slow for the speed tests of the services.
    const PARTS = [
      ...['3A', '3B', '3C', '3D'].flatMap((part) => RAFT_STYLES.map((style) => [part, style])),
      ...['1', '2', '4', '5'].map((lab) => [lab, 'event-loop']),
    ];

    test.each(shard(PARTS))('a default run of %s finds nothing with the Raft %s', async (part, style) => {
      const runs = await runsIn(sharedStyle(style), 'test', part, '--jobs', '1');
      expect(runs.length).toBeGreaterThan(0);
      expect(runs.filter(({ status, findings }) => status !== 'passed' || findings !== undefined)).toEqual([]);
    });

    // In the same folder, Go compiles only the packages that a bug has changed.
    const folderOf = remembered(() => folderWith({}));
    const BUGS = RAFT_STYLES.flatMap((style) =>
      STYLE_BUGS.flatMap((row) => (row[style] ? [[row.test, style, row.bug, row[style]]] : [])),
    );

    test.each(shard(BUGS))(
      '%s fails with at least 90 percent of the seeds in the style %s if %s',
      async (name, style, _bug, patches) => {
        const folder = folderOf(style);
        cpSync(sharedStyle(style), folder, { recursive: true });
        writePatched(folder, patches);
        const seeds = SEEDS[`${style} ${name}`] ?? 10;
        const runs = await runsIn(
          folder,
          'test',
          name,
          '--seeds',
          `${seeds}`,
          '--jobs',
          '1',
          '--no-race',
          '--hints',
          'off',
        );
        const plain = runs.filter(({ strategy }) => strategy === undefined).map(({ status }) => status);
        expect(plain).toHaveLength(seeds);
        const failures = plain.filter((status) => ['failed', 'crashed'].includes(status));
        expect(failures.length / seeds).toBeGreaterThanOrEqual(0.9);
      },
    );
  });
}
