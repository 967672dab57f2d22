import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { LAB_TS, STAFF_FILES } from '../../tiny-lab.ts';

async function shortcutsIn(cwd, ...args) {
  const { exitCode, stdout, stderr } = await labs(['selfcheck', ...args, '--jobs', '1'], { cwd });
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

function gset() {
  const cwd = folderWith({});
  cpSync(packagePath('templates', 'lab', 'gset'), cwd, { recursive: true });
  return cwd;
}

test('replicas that never gossip earn little in the example', async () => {
  expect(await shortcutsIn(gset(), 'shortcuts', '--language', 'typescript', '--seeds', '1')).toMatchInlineSnapshot(`
    "gset
      · same-results     earns 0 of 13 points if calls return a constant
      · never-talks      earns 0 of 13 points if servers call no other server
      · fans-out         earns 0 of 13 points if clerks call all servers, which call none
      · never-saves      earns 9 of 13 points if servers restart with nothing
          passes all of cost, spread/basic, spread/relay, spread/lossy, spread/slow-replies
    "
  `);
});

test('without its rule about homes, clerks could do their work', async () => {
  const cwd = gset();
  const path = join(cwd, 'lab.ts');
  writeFileSync(path, readFileSync(path, 'utf8').replace('strays.messages, 0', '0, 0'));
  const args = ['fans-out', '--language', 'typescript', '--seeds', '1', '--reporter', 'json'];
  const [{ shortcut }] = JSON.parse(await shortcutsIn(cwd, ...args)).checks;
  expect(shortcut.wholeParts).toContain('cost');
});

test('a lab that never compares a state with the results gives full marks for a constant one', async () => {
  const cwd = folderWith({ ...STAFF_FILES, 'lab/lab.ts': LAB_TS });
  expect(await shortcutsIn(cwd, 'shortcuts')).toMatchInlineSnapshot(`
    "tally
      ! constant-state  earns 9 of 9 points if state() never changes
          passes all of adding, all of crashes
      · same-results    earns 0 of 9 points if calls return a constant
      · never-saves     earns 2 of 9 points if servers restart with nothing
          passes all of adding
    "
  `);
});

test('our own labs are tried in the same way', async () => {
  expect(await shortcutsIn(folderWith({}), 'shortcuts', '2A')).toMatchInlineSnapshot(`
    "2A same-results: earns 0 of 13 points if calls return a constant
    2A never-talks: earns 0 of 13 points if servers call no other server
    2A never-saves: earns 13 of 13 points if servers restart with nothing
        passes all of 2A
    "
  `);
});

test('the list says that a test without a rule has the invariants, too', async () => {
  const { stdout } = await labs(['list', 'adding'], { cwd: folderWith(STAFF_FILES) });
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('tests hold; the invariants hold');
});
