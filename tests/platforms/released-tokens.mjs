// Replays the releases' tokens in TypeScript, on whatever system this runs on. Each must play the run of its release.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { extract } from 'tar';
import { home, labs, project } from './labs.mjs';

const oldData = join(project, 'tests', 'fixtures', 'old-data');

for (const release of readdirSync(oldData, { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
  const [stored, copy] = [join(oldData, release.name), join(home, release.name)];
  mkdirSync(copy);
  extract({ file: join(stored, 'files.tar.gz'), cwd: copy, sync: true });
  cpSync(stored, copy, { recursive: true });
}

let replays = 0;
for (const list of readdirSync(oldData, { recursive: true }).filter((path) => basename(path) === 'tokens.txt')) {
  for (const line of readFileSync(join(oldData, list), 'utf8').match(/^[^#\n].*/gm) ?? []) {
    const [token, status, digest, options] = line.split('\t');
    if (options.includes('--go ')) continue;
    const command = `replay ${token} ${options} --reporter json`;
    const report = await labs(join(home, dirname(list)), command, status === 'passed' ? 0 : 1);
    const [run] = JSON.parse(report).parts[0].tests;
    assert.deepEqual([run.status, run.digest], [status, digest], `${token} in ${list} plays another run`);
    replays++;
  }
}
assert(replays > 0, `there are no tokens in ${oldData}`);
console.log(`all ${replays} tokens play the runs of their releases`);
