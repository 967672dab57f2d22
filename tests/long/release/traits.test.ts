import { describe, expect, test } from 'vitest';
import type { ReportDocument } from '../../../src/report/document.ts';
import { labs } from '../../cli/in-process.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';
import { inYear, TRAIT_PATCHES } from '../../go/trait-patches.ts';

testOnlyPorts();

const ROWS = TRAIT_PATCHES.flatMap((patch) =>
  patch.runs.map(([year, goName, native, says]) => [patch.name, goName, year, native, says, patch] as const),
);

describe.skipIf(!hasGo())('a patch has the verdict of the year’s tester', () => {
  test.each(ROWS)('%s: %s of %d %s', async (_name, goName, year, native, says, patch) => {
    const options = `--course ${year} --suite course --seeds 1 --jobs 1 --reporter json`.split(' ');
    const { stdout, stderr } = await labs(
      ['test', '--run', `^${goName}$`, ...options, patch.seeksRaces ? '--race' : '--no-race'],
      {
        cwd: changedReference(...inYear(patch, year)),
      },
    );
    expect(stdout, stderr).not.toBe('');
    const [run] = (JSON.parse(stdout) as ReportDocument).parts.flatMap(({ tests }) => tests);
    const told = [run?.failure ?? [], run?.findings ?? []].flat();
    const text = told.flatMap(({ message, hint, stack }) => [message, hint, ...stack]).join(' ');
    expect(text).toMatch(says ?? /^$/);
    expect(run?.status === 'passed').toBe(native === 'passes' || patch.isForgiven === true);
  });
});
