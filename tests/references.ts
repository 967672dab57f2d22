import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';
import { testsOf } from '../src/labs/courses/course.ts';
import { findCourse } from '../src/labs/courses/registry.ts';
import { findToolchain } from '../src/languages/go/build/toolchain.ts';
import { expandParts } from '../src/runner/config/names.ts';
import type { LabTest } from '../src/testkit/lab-test/lab-test.ts';
import { DIGESTS } from './stored-digests.ts';

export type Write = (folder: string) => void;

export interface Reference {
  name: string;
  year: string;
  /** Labs or parts, as on the command line. */
  names: string;
  write: Write;
}

/** Another compiler plays other runs, and makes code for other lines. So digests and screens are stored for one exact version. */
const STORED_GO = '1.27.5';

export function hasStoredGo(): boolean {
  return findToolchain().version === STORED_GO;
}

export function copyOf(...references: string[]): Write {
  return (folder) => {
    for (const name of references) cpSync(packagePath('reference', name), folder, { recursive: true });
  };
}

const goSince2025: Write = (folder) =>
  execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder]);

/** The references, each with some of its labs. Courses share most parts, so a part has the numbers of only one of them. */
export const REFERENCES: readonly Reference[] = [
  { name: 'labs', year: '2020', names: 'mapreduce, shardctrler', write: copyOf('labs') },
  { name: 'labs', year: '2022', names: 'raft, kvraft', write: copyOf('labs') },
  { name: 'labs', year: '2024', names: 'kvappend, shardkv', write: copyOf('labs') },
  { name: 'labs', year: '2026', names: 'kvsrv, rsm, kvraft1, shardkv1', write: copyOf('labs') },
  { name: 'second-raft', year: '2026', names: 'raft', write: copyOf('second-raft') },
  { name: 'go', year: '2022', names: '3', write: copyOf('go') },
  { name: 'go', year: '2022', names: '4', write: copyOf('go') },
  { name: 'go', year: '2022', names: '1, 2', write: copyOf('go') },
  { name: 'go', year: '2024', names: 'kvappend', write: copyOf('go', 'go-2024') },
  // MapReduce has not changed, and is in the older folder alone.
  { name: 'go', year: '2026', names: '2, 3', write: goSince2025 },
  { name: 'go', year: '2026', names: '4', write: goSince2025 },
  { name: 'go', year: '2026', names: '5', write: goSince2025 },
];

export function testsIn({ year, names }: Pick<Reference, 'year' | 'names'>): LabTest[] {
  const course = findCourse(year);
  return expandParts(course, [names]).flatMap((part) => testsOf(course, part));
}

/** The file with a reference's digests, or undefined if none are stored for the installed Go. */
export function digestsFileOf({ name, year, names }): string | undefined {
  if (name === 'go' && !hasStoredGo()) return undefined;
  return join(DIGESTS, `${name === 'go' ? `go${STORED_GO}` : name}-${year}-${names.replaceAll(', ', '-')}.txt`);
}
