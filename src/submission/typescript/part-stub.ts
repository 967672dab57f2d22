import { readFileSync } from 'node:fs';
import type { Stub } from '../submission.ts';

/** The beginning of the names of a later part's tests → its first method, with a body as in the stub. */
const EMPTY_METHODS: Readonly<Record<string, RegExp>> = {
  'raft/log/': /^[ \t]*(start)\([^()]+\)[^{}()]*\{\s*return \{\s*index: -1,[^{}]*\};?\s*\}/m,
  'raft/snapshots/': /^[ \t]*(snapshot)\([^()]+\)[^{}()]*\{\s*\}/m,
};

/** The place to start in a later part of a lab, if the module shows that the part is not begun. */
export function partStub(path: string, test: string): Stub | undefined {
  if (!/^(raft|kvraft\/snapshots)\//.test(test)) return undefined;
  const source = readFileSync(path, 'utf8').replaceAll(/^[ \t]*\/\/.*/gm, '');
  // Any other file but Raft's may take the snapshots.
  if (test.startsWith('kvraft/'))
    return /maxRaftState|snapshot|['"]\.\.?\/(?!raft(\.[jt]s)?['"])/i.test(source)
      ? undefined
      : { path, unused: 'env.maxRaftState' };
  // Another file may use the persister.
  if (test.startsWith('raft/persistence/'))
    return /persister|['"]\.\.?\//.test(source) ? undefined : { path, unused: 'env.persister' };
  const [, pattern] = Object.entries(EMPTY_METHODS).find(([start]) => test.startsWith(start)) ?? [];
  const match = pattern?.exec(source);
  const name = match?.[1];
  // A subclass may replace the method.
  if (name === undefined || source.split(new RegExp(String.raw`(?<![.\w])${name}\([^)]`)).length > 2) return undefined;
  return { path, function: { name: `${name}()`, line: source.slice(0, match?.index).split('\n').length } };
}
