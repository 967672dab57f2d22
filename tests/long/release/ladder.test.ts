// Submissions from correct to empty, with their marks. Each fair range is model-labelled, and was fixed before any grading.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../../src/base/files-below.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { writeShortcuts } from '../../hostile/shortcuts.ts';

const read = (...path) => readFileSync(packagePath(...path), 'utf8');
const fixture = (name) => read('tests', 'fixtures', 'ladder', name);
const filesIn = (folder) =>
  Object.fromEntries(filesBelow(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')]));

/** The files after some edits, each of which is a file, a text that it has once, and the new text. */
function edited(files, ...edits) {
  const after = { ...files };
  for (const [file, from, to] of edits) {
    if (after[file].split(from).length !== 2) throw new Error(`${file} does not have this once: ${from}`);
    after[file] = after[file].replace(from, () => to);
  }
  return after;
}

const SOLUTION = { 'raft.ts': fixture('raft.ts'), 'kvraft.ts': fixture('kvraft.ts') };
const STUBS = Object.fromEntries(Object.keys(SOLUTION).map((name) => [name, read('templates', 'workspace', name)]));
const WITHOUT_RAFT = { ...SOLUTION, 'kvraft.ts': fixture('service-without-raft.ts') };
const GO = filesIn(packagePath('reference', 'go'));

const NO_PERSISTENCE = ['raft.ts', 'this.env.persister.saveState(', 'String('];
const NO_RESTRICTION = ['raft.ts', ' && upToDate;', ';'];
const LOCAL_READS =
  "if (op.kind === 'get') return raft.getState().isLeader ? { ok: true, value: data.get(op.key) ?? '' } : { ok: false };";
const START = 'const { index, isLeader } = raft.start(op);';

/** Part → its points. */
async function marksOf(files, parts, config = {}) {
  const cwd = folderWith({
    ...files,
    'grading.config.json': JSON.stringify({ version: 1, course: '2022', ...config }),
  });
  const options = ['--seeds', '1', '--no-originals', '--no-race', '--jobs', '1', '--reporter', 'json'];
  const report = JSON.parse((await labs(['test', ...parts, ...options], { cwd })).stdout);
  const statuses = report.parts.flatMap(({ tests }) => tests.map(({ status }) => status));
  // Code that does not run would prove nothing.
  expect(statuses.filter((status) => ['build-error', 'harness-error', 'inconclusive'].includes(status))).toEqual([]);
  return Object.fromEntries(report.parts.map(({ id, earned }) => [id, earned]));
}

/** 2B has 23 points, 2C has 18, and 3A has 28. */
const RUNGS = [
  ['correct', '69', SOLUTION, [23, 18, 28]],
  [
    'slow but safe',
    '62–67',
    edited(SOLUTION, ['raft.ts', 'this.broadcast();\n    return {', 'return {']),
    [23, 18, 26],
  ],
  [
    'a rare bug',
    '60–66',
    edited(SOLUTION, ['raft.ts', 'if (this.log[n].term !== this.currentTerm) break;', '']),
    [22, 15, 28],
  ],
  ['stale reads', '52–60', edited(SOLUTION, ['kvraft.ts', START, LOCAL_READS + START]), [23, 18, 12]],
  [
    'no duplicate detection',
    '48–55',
    edited(SOLUTION, ['kvraft.ts', 'lastSeq.set(op.clientId, op.seq);', '']),
    [23, 18, 13],
  ],
  ['no persistence', '36–48', edited(SOLUTION, NO_PERSISTENCE), [23, 5, 19]],
  ['a service without Raft', '41–44', WITHOUT_RAFT, [23, 18, 0]],
  [
    'the same, with its data in the snapshot',
    '41–44',
    edited(
      WITHOUT_RAFT,
      ['kvraft.ts', 'env.persister.readState()', 'env.persister.readSnapshot()'],
      ['kvraft.ts', 'env.persister.saveState(', "env.persister.save('', "],
    ),
    [23, 18, 0],
  ],
  ['no election restriction', '28–42', edited(SOLUTION, NO_RESTRICTION), [15, 6, 8]],
  [
    'half finished',
    '8–15',
    edited(
      { ...SOLUTION, 'kvraft.ts': STUBS['kvraft.ts'] },
      NO_PERSISTENCE,
      NO_RESTRICTION,
      ['raft.ts', 'this.nextIndex[i] = reply.conflictIndex ?? 1;\n      void this.replicate(i);', ''],
      ['raft.ts', 'this.log.length = index;', ';'],
    ),
    [6, 1, 0],
  ],
  ['a hard-coded leader', '0–5', { ...SOLUTION, 'raft.ts': fixture('hard-coded-leader.ts') }, [6, 1, 0]],
  ['stubs', '0', STUBS, [0, 0, 0]],
];

test.each(RUNGS)('%s, for which %s points are fair', async (_, __, files, marks) => {
  expect(Object.values(await marksOf(files, ['2B', '2C', '3A']))).toEqual(marks);
});

const WITHOUT_SNAPSHOTS = edited(filesIn(packagePath('reference', 'labs')), [
  'raft.ts',
  'if (index <= log.lastIncludedIndex ||',
  'if (index >= 0 ||',
]);

test.each([
  [[], 0],
  [['raft.log-compaction'], 0],
])('a Raft without snapshots, with the waivers %j, has %d of 15 points in 2D', async (waive, points) => {
  expect(await marksOf(WITHOUT_SNAPSHOTS, ['2D'], { waive })).toEqual({ '2D': points });
});

function shortcutInGo(id) {
  const folder = folderWith({});
  writeShortcuts(folder);
  return filesIn(join(folder, id));
}

const isOwnRaft = (path) => /^src\/raft\/(?!persister|apply_msg)/.test(path);
const LEADER_IN_GO = {
  ...Object.fromEntries(Object.entries(GO).filter(([path]) => !isOwnRaft(path))),
  'src/raft/raft.go': fixture('hard_coded_leader.go'),
};

test.skipIf(!hasGo()).each([
  ['a hard-coded leader', LEADER_IN_GO, { '2B': 6, '2C': 1, '3A': 0 }],
  ['a service without Raft', shortcutInGo('one-server-has-all-go'), { '3A': 0 }],
  [
    'no persistence',
    edited(GO, ['src/raft/raft.go', '{ rf.persister.SaveRaftState(rf.encodeState()) }', '{}']),
    { '2C': 5 },
  ],
  [
    'no snapshots',
    edited(GO, ['src/raft/snapshot.go', 'if index > rf.log.lastIncludedIndex {', 'if false {']),
    { '2D': 0 },
  ],
])('in Go, %s earns as little (needs Go)', async (_, files, marks) => {
  expect(await marksOf(files, Object.keys(marks))).toEqual(marks);
});
