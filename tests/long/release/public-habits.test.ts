import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { publicHabits } from '../../../bench/public-habits.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { definedTests, PARTS } from '../../../src/labs/registry.ts';
import { type Changes, changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { testOnlyPorts } from '../../go/only-ports.ts';

testOnlyPorts();

/** With LABS_HABIT_SEEDS=30, each habit runs all tests of its lab with 30 seeds. */
const SEEDS = process.env.LABS_HABIT_SEEDS;

type Habit = [habit: string, lab: string, tests: string[], changes: Changes, seeds?: number, tooHard?: string[]];
const HABITS: Habit[] = publicHabits(SEEDS !== undefined);

describe.skipIf(!hasGo())('correct habits of public solutions pass', () => {
  test.each(HABITS)('%s', (_habit, lab, tests, changes, seeds = 1, tooHard = []) => {
    const all = PARTS.filter(({ name }) => name.startsWith(lab)).flatMap(({ name }) => definedTests(name));
    const fair = all.map(({ name }) => name).filter((name) => !tooHard.includes(name));
    const names = SEEDS === undefined ? tests.map((name) => `${lab}/${name}`) : fair;
    const command = [
      packagePath('bin', 'labs.js'),
      'test',
      ...names,
      '--seeds',
      SEEDS ?? `${seeds}`,
      '--jobs',
      '1',
      '--no-race',
    ];
    const cwd = changedReference(changes);
    const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
  });
});
