import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orError } from '../../base/errors.ts';
import { type GradeSpec, sha256, specDigest } from '../../class/record/grade-spec.ts';
import { RunFolder } from '../../class/run/run-folder.ts';
import type { RegradeOptions } from './regrade-options.ts';

/** A text that is the same for the same command on the same old run. @param head the hash of that run's journal. */
export function originOf(head: string, spec: GradeSpec, { only, students, where, recount }: RegradeOptions): string {
  return sha256(JSON.stringify([head, specDigest(spec), only, students, where, recount]));
}

/**
 * The folder in which the same regrade has been interrupted; undefined if there is none.
 *
 * @param stem the path of that folder without its number.
 */
export function interruptedRegrade(stem: string, origin: string): string | undefined {
  const parent = dirname(stem);
  const names = existsSync(parent) ? readdirSync(parent).filter((name) => name.startsWith(`${basename(stem)}-`)) : [];
  return names.map((name) => join(parent, name)).find((path) => orError(() => isInterrupted(path, origin)) === true);
}

function isInterrupted(path: string, origin: string): boolean {
  const folder = RunFolder.find(path);
  if (folder?.origin !== origin || existsSync(join(path, 'timings.json'))) return false;
  // The staff may have corrected the new run since, and the old run's students must not replace that.
  return folder.readJournal().records.filter(({ type }) => type === 'class').length <= 1;
}
