import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { readLabBugs } from '../../../src/round/selfcheck/read-lab-bugs.ts';
import { folderWith, labs } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';

const course = folderWith({});

beforeAll(async () => {
  expect((await labs(['init', course, '--example-lab'])).exitCode).toBe(0);
});

// own-lab-example.test.ts has pb in TypeScript.
describe.for([
  ['pb', 'go', '.'],
  ['gset', 'typescript', 'gset'],
  ['gset', 'go', 'gset'],
])('the example %s in %s', ([lab, language, folder]) => {
  test.skipIf(language === 'go' && !hasGo())('passes its solution, and fails its stubs and each bug', async () => {
    const args = ['--language', language, '--reference-seeds', '3', '--jobs', '1'];
    const { exitCode, stdout, stderr } = await labs(['selfcheck', ...args], { cwd: join(course, folder) });
    expect(exitCode, stdout + stderr).toBe(0);
    // Both languages have the same bugs.
    const bugs = readLabBugs(join(course, lab)).map(({ id }) => id);
    expect(stdout.match(/(?<=✓ )\S+/g)).toEqual(['solution', 'stubs', ...bugs]);
  });
});
