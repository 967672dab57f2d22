import { lstatSync, mkdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { writeWhole } from '../../base/write-whole.ts';
import { orNothing } from '../../runner/submission/or-nothing.ts';
import type { HandedOut } from './handed-out.ts';

/** True if both are files, with the same bytes. */
export function isSameFile(one: string, other: string): boolean {
  return orNothing(() => readFileSync(one).equals(readFileSync(other))) ?? false;
}

/**
 * What is in the way of a new file: anything at its place, also a link that leads nowhere, or a file where it needs a folder.
 * Paths are relative to `top`, with slashes.
 */
export function obstacleTo(top: string, way: string): string | undefined {
  const isTaken = (place: string): boolean => orNothing(() => lstatSync(join(top, place))) !== undefined;
  if (isTaken(way)) return way;
  for (let place = posix.dirname(way); place !== '.'; place = posix.dirname(place))
    if (isTaken(place)) return orNothing(() => statSync(join(top, place)))?.isDirectory() ? undefined : place;
  return undefined;
}

/** Copies files from `staged` to the workspace. Whatever the student has at their places gets another name, which the sentences give. */
export function replaceFiles(
  ways: readonly string[],
  { staged, workspace, handedOut }: { staged: string; workspace: string; handedOut: HandedOut },
): string[] {
  const told: string[] = [];
  const inTheWay = new Set(ways.flatMap((way) => obstacleTo(workspace, way) ?? []));
  const isNewVersion = (way: string): boolean => ways.includes(way) && handedOut.isUnchanged(way);
  for (const way of [...inTheWay].filter((each) => !isNewVersion(each))) {
    let saved = `${way}.mine`;
    for (let number = 2; obstacleTo(workspace, saved) !== undefined; number++) saved = `${way}.mine-${number}`;
    renameSync(join(workspace, way), join(workspace, saved));
    told.push(`Saved the old ${way} as ${saved}, because it may have your work.`);
  }
  for (const way of ways) {
    mkdirSync(dirname(join(workspace, way)), { recursive: true });
    writeWhole(join(workspace, way), readFileSync(join(staged, way)));
  }
  return told;
}
