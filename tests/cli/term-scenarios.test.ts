import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { oldData } from '../old-data.ts';
import { scenarioFile } from '../user-scenarios.ts';
import { labs } from './in-process.ts';

test('a term warns of a scenario’s points only once the config has changed them', async () => {
  const cwd = oldData('b78110e4');
  expect(await labs(['term', 'term'], { cwd })).toMatchObject({ exitCode: 0, stderr: '' });

  const config = join(cwd, 'grading.config.json');
  writeFileSync(config, readFileSync(config, 'utf8').replace('"points": 1 }', '"points": 2 }'));
  expect((await labs(['term', 'term'], { cwd })).stderr).toContain('3A/isolated-leader: 1, now 2');

  writeFileSync(join(cwd, 'new.scenario.ts'), scenarioFile('raft/election/added'));
  const entry = '"scenarios": [{ "file": "new.scenario.ts", "points": 4 }, ';
  writeFileSync(config, readFileSync(config, 'utf8').replace('"scenarios": [', entry));
  expect((await labs(['term', 'term'], { cwd })).stderr).toContain('3A/added: absent, now 4');

  rmSync(join(cwd, 'new.scenario.ts'));
  expect(await labs(['term', 'term'], { cwd })).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('no such file'),
  });

  writeFileSync(config, readFileSync(config, 'utf8').replace(/"scenarios": .*/, '"scenarios": [],'));
  expect((await labs(['term', 'term'], { cwd })).stderr).toContain('3A/isolated-leader: 1, now absent');
});
