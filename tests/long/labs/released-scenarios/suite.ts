import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { definedTest, TESTS } from '../../../../src/labs/registry.ts';
import { oldData } from '../../../old-data.ts';
import { runReference } from '../../../scenario/services/run-scenario.ts';
import type { Shard } from '../../../shard.ts';

/**
 * Runs of released versions on the reference of 0.3.0, most of them with a planted bug: correct code never reaches a scenario's
 * assertions. The runs with holds are those of tests that have another scenario for them.
 */
const BUGS = JSON.parse(readFileSync(packagePath('tests', 'fixtures', 'released-runs.json'), 'utf8'));
const RUNS = BUGS.flatMap(({ runs, ...bug }) => Object.entries(runs).map(([token, end]) => ({ ...bug, token, end })));
const reference = join(oldData('ef122b86'), 'reference', 'labs');

export function defineTests(shard: Shard): void {
  test.each(shard(RUNS))('$token with the bug $id keeps its run', async ({ token, patches, end }) => {
    const [, name, edition, holds] = token.match(/^(.*)@1v(\d+)(~holds\.1)?$/);
    const variation = { edition: Number(edition), ...(holds && { strategy: { name: 'holds', salt: 1 } }) };
    const { status, digest } = await runReference(definedTest(name), patches, variation, 1, reference);
    expect(`${status} ${digest.slice(0, 12)}`).toBe(end);
  });

  test('every released scenario has a stored run of faulty code', () => {
    const stored = RUNS.filter(({ patches }) => patches.length > 0).map(({ token }) => token);
    const tokens = TESTS.flatMap(({ name, releases = [] }) => releases.map(({ until }) => `${name}@1v${until}`));
    expect(tokens.filter((token) => !stored.includes(token))).toEqual([]);
  });
}
