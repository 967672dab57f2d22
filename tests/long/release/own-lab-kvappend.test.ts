import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { KVAPPEND_BUGS } from '../../../reference/planted-bugs/labs/kvappend.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { folderWith, labs } from '../../cli/labs.ts';

/** The lab's glue. Our reference's clerk takes another argument, and its server is weighed by its tables, as in our own lab. */
const ADAPTER = `
import * as ours from './kvappend.ts';
export const makeClerk = ({ peers }) => ours.makeClerk({ server: peers.server[0] });
export function makeKVServer() {
  const tables = [];
  globalThis.Map = class extends Map {
    constructor() { super(); tables.push(this); }
  };
  return { ...ours.makeKVServer(), keptChars: () => JSON.stringify(tables.map((table) => [...table])).length };
}`;

import { withoutShortcuts } from '../../tiny-lab.ts';

test('kvappend, written again with the public interface, catches each of its planted bugs', async () => {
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
  expect(withoutShortcuts(stdout)).toMatchInlineSnapshot(`
    "once
      ✓ solution        passes 6 of 6 tests, in 18 runs
      ✓ stubs           fail 6 of 6 tests with points
      ✓ KA01            fails writes/random-faults
      ✓ KA02            fails writes/random-faults
      ✓ KA03            fails writes/random-faults
      ✓ KA04            fails writes/many-appends
      ✓ KA05            fails writes/replaced-value
      ✓ KA06            fails writes/many-readers
      ✓ KA07            fails writes/same-text

    9 of 9 checks pass
    "
  `);
  expect(exitCode).toBe(0);
});
