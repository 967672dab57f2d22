import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';

/** `tests/long/round/selfcheck/correct-designs` writes these files. A line has the name of a test, and its digest with seed 1. */
export const DIGESTS = packagePath('tests', 'fixtures', 'digests');

/** Name of a test → the digest of a solution in TypeScript. */
export function storedDigests(solution = 'labs'): Map<string, string> {
  const files = readdirSync(DIGESTS).filter((name) => name.startsWith(`${solution}-`));
  const lines = files.flatMap((name) => readFileSync(join(DIGESTS, name), 'utf8').trimEnd().split('\n'));
  return new Map(lines.map((line) => line.split(' ') as [string, string]));
}
