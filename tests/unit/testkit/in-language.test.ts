import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { RULES } from '../../../src/failures/obligations/rules.ts';
import { CONTRACTS, TESTS } from '../../../src/labs/registry.ts';
import { inLanguage } from '../../../src/testkit/lab-test/in-language.ts';

/** The words that a student of the other language would not know. */
const WORDS = {
  Go: /\bGo\b|goroutine|mutex|channel|applyCh|\bgob\b|\bstruct\b|slice|pointer|\bnil\b|panic|exported|(holds?|releases?) (a|the) lock (while|and)|releases the lock/,
  TypeScript: /TypeScript|\bNode\b|promise|\bawait|setTimeout|__proto__|\bMap\b|getter|\bNaN\b/,
};

/** The beginnings of the hints about things that happen in only one language. */
const OF_ONE_LANGUAGE = [
  // Go's Kill, its net/rpc, its long calls, and the pauses of goroutines.
  'goroutines and handlers keep running after Kill',
  'Raft does not close applyCh after Kill',
  'an RPC is named after the registered type',
  'use a new reply struct',
  'your code may be correct, if the test counts on a goroutine',
  'a goroutine announces something',
  'check the size of',
  '`labs doctor` says which versions of Go work',
  // JavaScript's promises and timers. Go has its own hint for an endless loop.
  'as in Node, a rejected promise',
  'a timer has the delay NaN',
  'look for a loop that never awaits',
];

/** A check words its hint only when it fails, so these are read from the source. */
function writtenHints(): string[] {
  return globSync(packagePath('src/{testkit,labs,failures,scenarios/own-lab}/**/*.ts')).flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/(?:\bhint|[cC]auses|CAUSES)(?::| =)\s+(['`])(.+?)\1/g)].map(
      ([, , text]) => text,
    ),
  );
}

const ALL = [
  ...Object.values(RULES),
  ...[...CONTRACTS.flatMap(({ rules }) => rules), ...TESTS].flatMap(({ hint }) => hint ?? []),
  ...writtenHints(),
];

test.each([
  ['Go', 'TypeScript'],
  ['TypeScript', 'Go'],
] as const)('no hint for a student of %s has the words of %s', (language, other) => {
  const shared = ALL.filter((hint) => !OF_ONE_LANGUAGE.some((start) => hint.startsWith(start)));
  expect(shared.length).toBeGreaterThan(200);
  expect(shared.map((hint) => inLanguage(hint, language)).filter((hint) => WORDS[other].test(hint))).toEqual([]);
});

test('a student gets the clauses about their own language, and the shared ones', () => {
  const hint = 'in Go, two goroutines apply; in TypeScript, two loops apply; lastApplied is wrong';
  expect(inLanguage(hint, 'Go')).toBe('two goroutines apply; lastApplied is wrong');
  expect(inLanguage(hint, 'TypeScript')).toBe('two loops apply; lastApplied is wrong');
});
