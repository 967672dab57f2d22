import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseToken } from '../../../../src/execution/token.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { oldData } from '../../../old-data.ts';
import { runReference } from '../../../scenario/services/run-scenario.ts';
import type { Shard } from '../../../shard.ts';
import { PORTS_SINCE_2025, PORTS_UNTIL_2024 } from '../released-digests.ts';

const course = findCourse('2026');
const released = join(oldData('ef122b86'), 'reference', 'labs');

export function defineTests(shard: Shard): void {
  test.each(shard(PORTS_UNTIL_2024))('a token of %s without an edition keeps its run', async (name, digest) => {
    const plannedRun = parseToken(findCourse('2024'), `${name}@1`);
    expect((await runReference(plannedRun.test, [], plannedRun.variation, 1, released)).digest.slice(0, 12)).toBe(
      digest,
    );
  });

  test.each(shard(PORTS_SINCE_2025))('a token of %s without an edition keeps its scenario', async (name, digest) => {
    const plannedRun = parseToken(course, `${name}@1`);
    expect((await runReference(plannedRun.test, [], plannedRun.variation, 1, released)).digest.slice(0, 12)).toBe(
      digest,
    );
  });
}
