import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { findTest } from '../../../src/runner/config/names.ts';
import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';
import { runReference } from '../services/run-scenario.ts';

const CHANGES = {
  'counts an entry again after its snapshot': [
    {
      file: 'raft.ts',
      find: ' || index > server.lastApplied) return;',
      replace: ') return;\n  server.lastApplied = index;',
    },
    {
      file: 'raft/apply.ts',
      find: 'await server.env.apply(msg);',
      replace: '{ server.lastApplied -= 1; await server.env.apply(msg); server.lastApplied += 1; }',
    },
  ],
  'applies other commands than it has accepted': [
    { file: 'raft/apply.ts', find: 'commandValid: true, command,', replace: "commandValid: true, command: 'other'," },
  ],
  'keeps 2 KB of padding in its state': [{ file: 'raft/saved-state.ts', find: ']}`;', replace: ']}`.padEnd(2000);' }],
  'lets its workers take turns': [
    ...labBug('M08').patches,
    {
      file: 'mapreduce/worker.ts',
      find: "'CompleteTask', completion);",
      replace: "'CompleteTask', completion);\n    await pause(1500);",
    },
  ],
} satisfies Record<string, readonly SourcePatch[]>;

function run(year: string, id: string, patches: readonly SourcePatch[], checks?: 'course') {
  return runReference(findTest(findCourse(year), id), patches, { year: Number(year), ...(checks && { checks }) });
}

test.each<[keyof typeof CHANGES, string, string, string | undefined, string]>([
  ['counts an entry again after its snapshot', '2D/snapshot-basic', '2022', 'apply order', 'apply order'],
  ['applies other commands than it has accepted', '2B/count', '2022', 'agreement', 'agreement'],
  ['keeps 2 KB of padding in its state', '2D/snapshot-all-crash', '2022', undefined, 'log compaction'],
  ['lets its workers take turns', '1/map-parallelism', '2025', 'parallel maps', 'parallel maps'],
  ['lets its workers take turns', '1/map-parallelism', '2026', undefined, 'parallel maps'],
])('code that %s gets the course’s verdict in %s of %s', async (change, id, year, ofCourse, stricter) => {
  expect((await run(year, id, CHANGES[change], 'course')).failure?.property).toBe(ofCourse);
  expect((await run(year, id, CHANGES[change])).failure?.property).toBe(stricter);
});

test.each([
  ['3D/snapshot-all-crash', 'network-mode', 0, 1],
  ['3D/snapshot-init', 'network-mode', 0, 1],
  ['3C/persist-2', 'restart', 15, 25],
])('%s has more faults of the kind %s since 2025', async (id, kind, before, since) => {
  const count = async (year: string) =>
    (await run(year, id, [], 'course')).faults.filter((each) => each.fault.kind === kind).length;
  expect([await count('2024'), await count('2025')]).toEqual([before, since]);
});
