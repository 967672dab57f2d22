import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labBug } from '../../../reference/planted-bugs/labs/index.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith, withoutNotes } from '../../cli/labs.ts';
import { buggyReference, commitsOldTerms, inFile, readsLocally } from '../../scenario/search/buggy.ts';

const numbered = (text: string) => text.split('\n').filter((line) => /^ +\d+\. /.test(line));

test('Figure 8 shrinks to its partitions, and the file shows the same failure', async () => {
  const submission = buggyReference(commitsOldTerms);
  const cwd = folderWith({});
  const options = ['--submission', submission];
  const shrunk = await labs(['shrink', '2C/figure-8-commit@1', '--runs', '60', ...options], { cwd });
  expect(withoutNotes(shrunk.stderr)).toBe('');
  expect(shrunk.exitCode).toBe(1);
  expect(shrunk.stdout).toContain('→ servers disagree about index 2: different commands were applied there');
  expect(numbered(shrunk.stdout).length).toBeLessThanOrEqual(5);
  expect(numbered(shrunk.stdout)[0]).toMatch(/^ {2}1\. partition \{server \d, server \d\} \| .* at [\d,.]+ ms$/);

  const file = '2C-figure-8-commit@1.json';
  const replayed = await labs(['replay', file, ...options], { cwd });
  expect(replayed.exitCode).toBe(1);
  const messageOf = (text: string) => /servers disagree about index \d+: .*$/m.exec(text)?.[0].split(', at')[0];
  expect(messageOf(replayed.stdout)).toBe(messageOf(shrunk.stdout));
  expect(replayed.stdout).toContain(`next: labs explain ${file} --submission`);

  const explained = await labs(['explain', file, '--all', ...options], { cwd });
  expect(explained.exitCode).toBe(1);
  expect(explained.stdout).toMatch(
    /^→ .* ms #\d+ +server \d {2}applies "command \d+" at index 2$.*raft\/leader\.ts:\d+, .*│ +return index > 0;/ms,
  );
});

test('a fault that the test relies on is not left out', async () => {
  const submission = buggyReference(readsLocally);
  const cwd = folderWith({});
  const args = ['shrink', '3A/one-partition@1', '--runs', '40', '--output', 'small.json', '--submission', submission];
  const { stdout } = await labs(args, { cwd });
  expect(stdout).toContain('→ a get completed on servers that cannot reach a majority');
  expect(numbered(stdout).join('\n')).toMatch(/partition \{.*\} \| \{.*\}/);
  const file = JSON.parse(readFileSync(join(cwd, 'small.json'), 'utf8'));
  expect(file).toMatchObject({
    version: 1,
    kind: 'labs-run',
    test: '3A/one-partition',
    failure: { property: 'no stale reads' },
  });
});

test('what passes is not shrunk', async () => {
  const cwd = folderWith({});
  const options = ['--config', join(import.meta.dirname, '../../../grading.config.json')];
  const { exitCode, stdout } = await labs(['shrink', '2A/initial-election@1', ...options], { cwd });
  expect(stdout).toBe('2A/initial-election@1 passes: there is nothing to shrink\n');
  expect(exitCode).toBe(0);
});

test.each([
  ['{', /^error: cannot read .*bad\.json: /],
  ['{"version":2}', /^error: .*bad\.json\s+is\s+in\s+version\s+2\s+of\s+its\s+file\s+format/],
  [
    '{"version":1,"kind":"labs-run","test":"2A/initial-election","seed":1,"variation":{"quiet":true}}',
    /^error: .*bad\.json: variation: .*quiet/,
  ],
  [
    '{"version":1,"kind":"labs-run","test":"2Z/nothing","seed":1,"variation":{}}',
    /^error: there is no test '2Z\/nothing'/,
  ],
])('a file that is no run is refused: %s', async (content, message) => {
  const path = join(folderWith({}), 'bad.json');
  writeFileSync(path, content);
  for (const command of ['replay', 'shrink', 'explain']) {
    const { exitCode, stderr } = await labs([command, path]);
    expect(stderr).toMatch(message);
    expect(exitCode).toBe(2);
  }
});

test('a short run is shown with only the faults that it needs, and its test still runs whole', async () => {
  const { patches } = labBug('K03');
  const submission = buggyReference(...patches.map(({ file, find, replace }) => inFile(file)(find, replace)));
  const options = ['--submission', submission];
  const cwd = folderWith({});
  const first = await labs(['test', '3A/swarm', ...options], { cwd });
  expect(first.stdout).toMatch(/an append took effect twice.*is executed twice/s);
  expect(first.stdout).toContain('3A/swarm; costs 1 point');

  const again = await labs(['test', '3A/swarm', '--reporter', 'json', ...options], { cwd });
  const [run] = JSON.parse(again.stdout).parts[0].tests;
  expect(run).toMatchObject({ status: 'failed', seed: 1 });
  expect(run.strategy).toBeUndefined();
  expect((await labs(['explain', ...options], { cwd })).stdout).toContain(
    'short run it fails with only these faults: ',
  );
});
