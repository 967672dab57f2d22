import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Stub } from '../submission.ts';
import type { LabTree } from './go-target.ts';
import { folderOf } from './lab-tree.ts';

type Place = readonly [file: string, name: string];

const OF_SERVICE: readonly Place[] = [
  ['client.go', 'Get'],
  ['server.go', 'Get'],
];

/** Lab → functions that the hand-out leaves empty, and that students write first. They begin with the first one. */
const FIRST_FUNCTIONS: Readonly<Record<string, readonly Place[]>> = {
  mapreduce: [
    ['worker.go', 'Worker'],
    ['coordinator.go', 'Done'],
  ],
  raft: [
    ['raft.go', 'RequestVote'],
    ['raft.go', 'GetState'],
  ],
  kvsrv: OF_SERVICE,
  kvappend: OF_SERVICE,
  lock: [['lock.go', 'Acquire']],
  rsm: [['rsm.go', 'Submit']],
  kvraft: OF_SERVICE,
  kvraft1: OF_SERVICE,
  shardctrler: [['server.go', 'Join']],
  shardkv: [['server.go', 'Get']],
  shardkv1: [['shardctrler/shardctrler.go', 'InitConfig']],
};

/** The place to start, if a lab's first functions are all still empty. A function that has moved is not. */
export function goStub(labTree: LabTree, lab: string): Stub | undefined {
  const folder = folderOf(labTree, lab);
  if (folder === undefined) return undefined;
  const stubs = (FIRST_FUNCTIONS[lab] ?? []).map(([file, name]) =>
    emptyFunction(join(labTree.root, folder, file), name),
  );
  return stubs.includes(undefined) ? undefined : stubs[0];
}

/** The beginning of the names of a later part's tests → the function without which none of them is about written code. */
const FIRST_OF_PART: Readonly<Record<string, Place>> = {
  'raft/log/': ['raft.go', 'Start'],
  'raft/persistence/': ['raft.go', 'persist'],
  'raft/snapshots/': ['raft.go', 'Snapshot'],
};

export function goPartStub(labTree: LabTree, lab: string, test: string): Stub | undefined {
  const folder = folderOf(labTree, lab);
  if (folder !== undefined && test.startsWith('kvraft/snapshots/')) return withoutSnapshots(join(labTree.root, folder));
  const [, place] = Object.entries(FIRST_OF_PART).find(([start]) => test.startsWith(start)) ?? [];
  if (folder === undefined || place === undefined) return undefined;
  const stub = emptyFunction(join(labTree.root, folder, place[0]), place[1]);
  return stub?.function?.name === 'persist' && savesState(join(labTree.root, folder)) ? undefined : stub;
}

/** No tester calls `persist`, so a function of another name may do its work. */
function savesState(folder: string): boolean {
  return hasCode(folder, /\.Save\w*\(/, /^(?:config|server)\.go$|test\.go$/);
}

function withoutSnapshots(folder: string): Stub | undefined {
  const path = join(folder, 'server.go');
  const isBegun = !existsSync(path) || hasCode(folder, /snapshot/i, /^config\.go$|test\.go$/);
  return isBegun ? undefined : { path, unused: 'rf.Snapshot' };
}

/** Searches a package without its comments. @param testerFiles matches the names of the files to leave out. */
function hasCode(folder: string, pattern: RegExp, testerFiles: RegExp): boolean {
  return readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && file.name.endsWith('.go') && !testerFiles.test(file.name))
    .some(({ name }) => pattern.test(readFileSync(join(folder, name), 'utf8').replaceAll(/\/\/.*/g, '')));
}

/** A function is empty if it neither calls, branches nor loops. */
function emptyFunction(path: string, name: string): Stub | undefined {
  if (!existsSync(path)) return undefined;
  const source = readFileSync(path, 'utf8').replaceAll(/\/\/.*/g, '');
  const match = new RegExp(String.raw`^func (?:\([^)]*\) )?${name}\([^{]*\{([^]*?)^\}`, 'm').exec(source);
  if (match === null || /[({]/.test(match[1] ?? '')) return undefined;
  return { path, function: { name, line: source.slice(0, match.index).split('\n').length } };
}
