import { basename, dirname, posix } from 'node:path';
import { LAB_ENTRIES } from '../../../runner/submission/lab-entries.ts';
import { digestOfCode } from '../../../runner/submission/stub-digest.ts';
import type { LabEntry } from '../../../testkit/lab-test/lab-entry.ts';

/** The functions that the handout leaves empty, each with its file. */
export function firstFunctionsOf(lab: LabEntry | undefined): { file: string; name: string }[] {
  return (lab?.go?.firstFunctions ?? ['client.go:Get', 'server.go:Get']).map(functionAt);
}

/** @param place `file:name`. */
export function functionAt(place: string): { file: string; name: string } {
  const [file = '', name = ''] = place.split(':');
  return { file, name };
}

/** A function of a source file. It is empty if it neither calls, branches nor loops. */
export function functionIn(source: string, name: string): { line: number; isEmpty: boolean } | undefined {
  const code = source.replaceAll(/\/\/.*/g, '');
  const match = new RegExp(String.raw`^func (?:\([^)]*\) )?${name}\([^{]*\{([^]*?)^\}`, 'm').exec(code);
  if (match === null) return undefined;
  return { line: code.slice(0, match.index).split('\n').length, isEmpty: !/[({]/.test(match[1] ?? '') };
}

/**
 * True for a file of a lab's package in which one of the first functions has been written, wherever the file lies.
 *
 * @param courseLabs the course's labs. A lecturer's labs may have the same makers, and then only their names tell them apart.
 */
export function isBegunGoFile(
  path: string,
  source: string,
  lab: LabEntry,
  courseLabs: readonly LabEntry[] = [],
): boolean {
  if (!/(?<!_test)\.go$/.test(path)) return false;
  const own = /^\ufeff?package (\w+)/m.exec(source)?.[1]?.replace('shardmaster', 'shardctrler');
  if (lab.makers !== undefined) {
    const names = [own ?? '', basename(dirname(path))].map(lettersOf);
    const isNamed = ({ name }: LabEntry): boolean => names.includes(lettersOf(name));
    if (!isNamed(lab) && courseLabs.some((other) => other.makers !== undefined && isNamed(other))) return false;
    const hasMaker = lab.exports.some((make) =>
      new RegExp(String.raw`^func ${make}\(\w* ?lab\.Env\)`, 'im').test(source),
    );
    return hasMaker && !Object.values(lab.stubs ?? {}).includes(digestOfCode(source));
  }
  if (lab.go === undefined) return false;
  const folders = [lab.go.until2024, lab.go.since2025].flatMap((each) => each?.folder ?? []);
  return firstFunctionsOf(lab).some(
    ({ file, name }) =>
      folders.some((folder) => posix.basename(posix.dirname(`${folder}/${file}`), '1') === own) &&
      functionIn(source, name)?.isEmpty === false,
  );
}

/** The names of our labs that are begun in a file; undefined if it is not in Go. */
export function labsBegunIn(path: string, text: string): string[] | undefined {
  if (!path.endsWith('.go')) return undefined;
  return LAB_ENTRIES.filter((lab) => isBegunGoFile(path, text, lab)).map(({ name }) => name);
}

function lettersOf(name: string): string {
  return name.toLowerCase().replaceAll(/[-_]/g, '');
}
