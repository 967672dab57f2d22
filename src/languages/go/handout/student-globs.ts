import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { filesBelow } from '../../../base/files-below.ts';
import { matchesGlobs } from '../../../base/globs.ts';

/** The folders of MIT's labs in all years. */
export const LAB = /^(mr|raft1?|kvsrv1?|kvraft1?|shard(master|ctrler|kv1?))$/;
/** The files of MIT's tester in these folders. */
const OF_TESTER = /(^|\/)((raft1|rsm)\/server|config|persister|proxy|test)\.go$/;
const IMPORTS_TESTING = /^(import)?[ \t]*"testing"/m;

/**
 * The patterns of the students' files in a handout. Tests, and the handout's files that import `testing`, are never among them.
 *
 * @param written the patterns of the config or the command line.
 * @returns undefined if none are written, and the layout is not MIT's.
 */
export function studentGlobs(folder: string, written: readonly string[] | undefined): string[] | undefined {
  const sources = filesBelow(folder).filter((path) => /(?<!_test)\.go$/.test(path));
  const globs = written ?? globsOfMit(sources);
  if (globs === undefined) return undefined;
  const testers = sources.filter(
    (path) => matchesGlobs(globs, path) && IMPORTS_TESTING.test(readFileSync(join(folder, path), 'utf8')),
  );
  return [...new Set([...globs, ...[...testers, '**/*_test.go'].map((path) => `!${path}`)])];
}

/** The labs' packages without the tester, and any package that the student adds. */
function globsOfMit(sources: readonly string[]): string[] | undefined {
  const root = ['', 'src/'].find((each) => sources.includes(`${each}labrpc/labrpc.go`));
  if (root === undefined) return undefined;
  const inRoot = sources.flatMap((path) => (path.startsWith(root) ? path.slice(root.length) : []));
  const topOf = (path: string) => path.replace(/\/.*/, '');
  if (!inRoot.some((path) => LAB.test(posix.dirname(path)))) return undefined;
  const ofStaff = inRoot.flatMap((path) =>
    LAB.test(topOf(path)) ? [path].filter((each) => OF_TESTER.test(each)) : topOf(path),
  );
  return [`${root}**/*.go`, ...[...ofStaff, 'vendor'].map((path) => `!${root}${path}`)];
}
