import { posix } from 'node:path';
import { groupBy } from '../../base/group-by.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import type { ListedTest } from './list-tests.ts';

/** The part that a test's name ends with: `3B` for `TestBackup3B`. */
export function partInName({ name }: ListedTest): string | undefined {
  return /\d[A-E]{1,2}$/.exec(name)?.[0];
}

/** The part of a test that no config has placed: the one in its name, or else its package. */
export function usualPart(test: ListedTest): string {
  if (test.leftOut === 'plugins') return '1';
  // MIT's Lab 2 has two packages, and no number in its names.
  if (/(^|\/)kvsrv1(\/lock)?$/.test(test.package)) return '2';
  return partInName(test) ?? (test.package === '.' ? 'tests' : asWord(posix.basename(test.package)));
}

/** Gives tests their ids. Namesakes in one part are told apart by their packages: `lab3/paxos.TestBasic`. */
export function nameTests(
  tests: readonly ListedTest[],
  partFor: (test: ListedTest) => string,
): Map<ListedTest, Original> {
  const named = new Map<ListedTest, Original>();
  for (const [id, namesakes] of groupBy(tests, (test) => `${partFor(test)}/${nameInId(test)}`)) {
    const areApart = new Set(namesakes.map((test) => posix.basename(test.package))).size === namesakes.length;
    // A package and its external tests may each have a function of one name. `-run` takes both.
    const byPackage = groupBy(namesakes, (test) => test.package);
    for (const [folder, [test]] of byPackage) {
      const longId = `${partFor(test)}/${asWord(areApart ? posix.basename(folder) : folder)}.${nameInId(test)}`;
      named.set(test, {
        id: byPackage.size === 1 ? id : longId,
        package: folder,
        name: test.name,
        digest: test.digest,
      });
    }
  }
  return named;
}

/** The last slash of an id ends its part, so a subtest has a dot there. Tokens and lists have a use for `@` and `,`. */
function nameInId({ name }: ListedTest): string {
  return name.replaceAll(/[@,]/g, encodeURIComponent).replaceAll('/', '.');
}

function asWord(path: string): string {
  return path.replaceAll(/[^\w-]/g, '-');
}
