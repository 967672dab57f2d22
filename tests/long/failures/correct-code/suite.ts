import { dirname } from 'node:path';
import { test } from 'vitest';
import { expandParts } from '../../../../src/config/names.ts';
import { testsOf } from '../../../../src/labs/courses/course.ts';
import { findCourse } from '../../../../src/labs/courses/registry.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { sharedStyle } from '../../../go/in-style.ts';
import type { Shard } from '../../../shard.ts';
import { sharedFixture } from '../../../shared-fixture.ts';
import { expectNobodyAccused } from '../try-rules.ts';

/** A Raft that sends entries only with its heartbeats is too slow for the speed tests of the services. */
const TOO_SLOW = { heartbeats: ['4B/speed'] };

/** Each of these tests repeats another one's workload, with fewer faults or clients, or only differs in its snapshots. */
const REPEATS = [
  /^kvraft1?\/service\/(concurrent|unreliable|many-partitions-.*|persist-(one-client|concurrent.*|partition))$/,
  /^kvraft1?\/snapshots\/(speed|snapshot-recover-many-clients|snapshot-unreliable(?!.*-linearizable).*)$/,
  /^shardkv\/(concurrent-2|unreliable-1)$/,
  /^shardkv1\/groups\/(many-.*-reliable|one-concurrent-clerk-unreliable)$/,
  /^shardkv1\/concurrent\/partition-recovery-(reliable-clerks|unreliable-no-clerk)$/,
];

/** The sharded services have by far the longest records, so their tests alternate between the languages. Tests with holds need Go. */
function testsIn(language: 'TypeScript' | 'Go', year: string, part: string): string[] {
  const languageAt = (at, holdRuns) => (holdRuns || at % 2 === 0 ? 'Go' : 'TypeScript');
  return testsOf(findCourse(year), part)
    .filter(({ name }) => !REPEATS.some((each) => each.test(name)))
    .filter(({ name, holdRuns }, at) => !name.startsWith('shardkv') || languageAt(at, holdRuns) === language)
    .map(({ id }) => id);
}

const partsOf = (year: string, labs: string) => expandParts(findCourse(year), [labs]);

const IN_TYPESCRIPT = [
  ...partsOf('2022', '1, 2, 3, 4').map((part) => ['2022', part]),
  ...partsOf('2026', '2, 4, 5').map((part) => ['2026', part]),
];
/** Both styles have the same services, so the second Raft runs only one part of each. `try-rules.test.ts` has 4A. */
const IN_STYLES = [
  ...partsOf('2026', '1, 2, 3, 4B, 4C, 5').map((part) => ['event-loop', part]),
  ...partsOf('2026', '3, 4B, 5B').map((part) => ['heartbeats', part]),
];

export function defineTests(shard: Shard): void {
  test.each(shard(IN_TYPESCRIPT))('no rule accuses the reference in TypeScript (%s: %s)', (year, part) =>
    expectNobodyAccused(['reference/labs', ...testsIn('TypeScript', year, part), '--course', year]),
  );

  test.skipIf(!hasGo()).each(shard(partsOf('2022', '1, 2, 3, 4')))('no rule accuses the reference in Go (%s)', (part) =>
    expectNobodyAccused([sharedFixture('go', () => dirname(changedReference({}))), ...testsIn('Go', '2022', part)]),
  );

  test.skipIf(!hasGo()).each(shard(IN_STYLES))('no rule accuses the style %s (%s)', (style, part) =>
    expectNobodyAccused(
      [sharedStyle(style), ...testsIn('Go', '2026', part)],
      TOO_SLOW[style]?.filter((id) => id.startsWith(`${part}/`)),
    ),
  );
}
