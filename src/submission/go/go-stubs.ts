import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { entryCalled } from '../lab-entries.ts';
import type { Stub } from '../submission.ts';
import type { LabTree } from './go-target.ts';
import { folderOf } from './lab-tree.ts';

/** The place to start, if a lab's first functions are all still empty. A function that has moved is not. */
export function goStub(labTree: LabTree, lab: string): Stub | undefined {
  const folder = folderOf(labTree, lab);
  if (folder === undefined) return undefined;
  const places = entryCalled(lab)?.go?.firstFunctions ?? ['client.go:Get', 'server.go:Get'];
  const stubs = places.map((place) => emptyFunction(join(labTree.root, folder), place));
  return stubs.includes(undefined) ? undefined : stubs[0];
}

export function goPartStub(labTree: LabTree, lab: string, test: string): Stub | undefined {
  const folder = folderOf(labTree, lab);
  if (folder !== undefined && test.startsWith('kvraft/snapshots/')) return withoutSnapshots(join(labTree.root, folder));
  const place = entryCalled(lab)?.go?.firstOfPart?.[test.split('/')[1] ?? ''];
  if (folder === undefined || place === undefined) return undefined;
  const stub = emptyFunction(join(labTree.root, folder), place);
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
function emptyFunction(folder: string, place: string): Stub | undefined {
  const [file = '', name = ''] = place.split(':');
  const path = join(folder, file);
  if (!existsSync(path)) return undefined;
  const source = readFileSync(path, 'utf8').replaceAll(/\/\/.*/g, '');
  const match = new RegExp(String.raw`^func (?:\([^)]*\) )?${name}\([^{]*\{([^]*?)^\}`, 'm').exec(source);
  if (match === null || /[({]/.test(match[1] ?? '')) return undefined;
  return { path, function: { name, line: source.slice(0, match.index).split('\n').length } };
}
