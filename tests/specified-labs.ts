import { readFileSync } from 'node:fs';
import { afterAll, expect } from 'vitest';
import { packagePath } from '../src/base/package-path.ts';
import type { Variation } from '../src/harness/variation.ts';
import { TypeScriptSubmission } from '../src/languages/typescript/build/typescript-submission.ts';
import { TestRunner } from '../src/runner/execution/test-runner.ts';
import { entryOf } from '../src/scenarios/own-lab/record.ts';
import { scenarioTest } from '../src/scenarios/with-scenarios.ts';
import type { FieldKinds } from '../src/testkit/lab-test/user-scenario.ts';
import { compile } from './user-scenarios.ts';

/** Small labs with one specification each: `locks`, `bag`, `bank`, `gossip` and `mutex`. */
export const FOLDER = packagePath('tests', 'fixtures', 'specified-labs');

type Edit<Find = string> = readonly [find: Find, replace: string];

export function labText(lab: string, [find, replace]: Edit<string | RegExp> = ['', '']): string {
  const text = readFileSync(`${FOLDER}/${lab}.ts`, 'utf8');
  expect(text).toMatch(find);
  return text.replace(find, replace);
}

export interface Play {
  /** An added test. By default, a test with the body is played. */
  name?: string;
  body?: string;
  options?: string;
  variation?: Variation;
  /** Of the lab. */
  change?: Edit<string | RegExp>;
  /** Of the solution, by default in the lab's module. */
  bug?: readonly [...Edit, file?: string];
  seed?: number;
  /** What a survey of the solution would find. */
  fieldKinds?: FieldKinds;
}

/** The test of a play, with the lab's entry and the patches of its bug. */
export async function prepare(
  labName: string,
  { name = 'mine', body = '', options = '{}', change, bug, fieldKinds }: Play,
) {
  const imports = "import { ok, deepEqual } from 'node:assert/strict';";
  const own = `${imports}lab.test('main/mine', ${options}, async (cluster) => {\n${body}\n});`;
  const { script, scenarios, lab, message } = await compile(labText(labName, change) + own);
  expect(message).toBeUndefined();
  const declared = scenarios.find((each) => each.name === `${labName}/main/${name}`);
  return {
    test: scenarioTest({ ...declared, script: { ...script, isSolved: true, fieldKinds }, lab, points: 1 }),
    entry: entryOf(lab),
    patches: bug ? [{ file: bug[2] ?? `${labName}.ts`, find: bug[0], replace: bug[1] }] : [],
  };
}

/** Makes a function that plays a test of these labs. */
export function specifiedLabs() {
  const runners = new Map<string, TestRunner>();
  afterAll(() => Promise.all([...runners.values()].map((runner) => runner.close())));
  return async (labName: string, play: Play) => {
    const { test, entry, patches } = await prepare(labName, play);
    const key = `${labName} ${play.bug}`;
    if (!runners.has(key)) {
      const submission = await new TypeScriptSubmission(`${FOLDER}/solution`, {}).load([entry], { patches });
      const limits = { memoryMb: 512, stepCpuMs: 3000, cpuS: 120 };
      runners.set(key, new TestRunner({ submission, limits, consoleFd: undefined }));
    }
    return (await runners.get(key).grade({ test, seed: play.seed ?? 1, variation: play.variation })).run;
  };
}
