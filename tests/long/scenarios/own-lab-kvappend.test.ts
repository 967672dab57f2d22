import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { KVAPPEND_BUGS } from '../../../reference/planted-bugs/labs/kvappend.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, labs } from '../../cli/labs.ts';

/** Our reference's clerk takes another argument. */
const ADAPTER = `
import { makeClerk as makeOurs } from './kvappend.ts';
export { makeKVServer } from './kvappend.ts';
export const makeClerk = ({ peers }) => makeOurs({ server: peers.server[0] });`;

// KA04, KA05 and KA06 only waste memory. No clerk can see that, and a lecturer's test cannot measure it.
test('kvappend, written again with the public interface, catches each planted bug that gives a wrong result', async () => {
  const cwd = folderWith({
    'grading.config.json': '{ "version": 1, "labs": ["once"] }',
    'once/solution/once.ts': ADAPTER,
  });
  const copy = (from: string, to: string) => cpSync(packagePath(from), join(cwd, 'once', to), { recursive: true });
  copy('tests/fixtures/scenarios/kvappend-lab.ts', 'lab.ts');
  copy('reference/labs/kvappend.ts', 'solution/kvappend.ts');
  copy('reference/labs/rsm/pause.ts', 'solution/rsm/pause.ts');
  copy('templates/workspace/kvappend.ts', 'stubs/once.ts');
  const bugs = KVAPPEND_BUGS.map(({ id, bug, patches }) => ({ id, title: bug, patches }));
  writeFileSync(join(cwd, 'once', 'bugs.json'), JSON.stringify(bugs));

  const { exitCode, stdout } = await labs(['selfcheck', '--seeds', '1', '--reference-seeds', '3', '--jobs', '1'], {
    cwd,
  });
  expect(stdout).toMatchInlineSnapshot(`
    "once
      ✓ solution  passes 3 of 3 tests, in 9 runs
      ✓ stubs     fail 3 of 3 tests with points
      ✓ KA01      fails writes/random-faults
      ✓ KA02      fails writes/random-faults
      ✓ KA03      fails writes/random-faults
      ✗ KA04      is not caught by any test: The server keeps the answer to every request.
      ✗ KA05      is not caught by any test: The server keeps the value that a put has replaced.
      ✗ KA06      is not caught by any test: The server keeps the answers to gets.
      ✓ KA07      fails writes/same-text

    6 of 9 checks pass
    "
  `);
  expect(exitCode).toBe(1);
});
