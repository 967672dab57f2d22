// Does what a student does in the first hour, on whatever system this runs on: node tests/platforms/basics.mjs DIGESTS [--no-go]
// The file DIGESTS gets the digests of all runs. They are the same on every system that has the same version of Go.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { home, labs, project, start } from './labs.mjs';

const [digestsPath, flag] = process.argv.slice(2);
assert(digestsPath !== undefined, 'name the file for the digests');

async function expectOutput({ child, output }, pattern) {
  while (!pattern.test(output())) {
    assert(child.exitCode === null && child.signalCode === null, `expected ${pattern} in:\n${output()}`);
    await setTimeout(100);
  }
}

const LANGUAGES = [
  { reference: 'labs', init: 'init ts', file: 'raft.ts', mistake: 'const = ;', place: /raft\.ts:\d+/ },
  {
    reference: 'go',
    init: 'init --go go',
    file: 'src/raft/log.go',
    mistake: 'var n int = ""',
    place: /src[/\\]raft[/\\]log\.go:\d+/,
  },
];

writeFileSync(digestsPath, '');
for (const { reference, init, file, mistake, place } of LANGUAGES) {
  if (reference === 'go' && flag === '--no-go') continue;
  await labs(home, `${init} --course 2022`);
  const stub = join(home, init.split(' ').at(-1));
  assert.match(await labs(stub, 'replay 2A/initial-election@1', 1), /leader/);
  await labs(stub, 'explain 2A/initial-election@1 --html run.html', 1);
  assert.match(readFileSync(join(stub, 'run.html'), 'utf8'), /initial-election/);

  const solution = join(home, `solution-${reference}`);
  cpSync(join(project, 'reference', reference), solution, { recursive: true });
  const chosen = '1/wc 2A 3A/unreliable-one-key --course 2022';
  const report = await labs(solution, `test ${chosen} --seeds 1 --jobs 1 --reporter json`);
  for (const { id, digest } of JSON.parse(report).parts.flatMap(({ tests }) => tests)) {
    appendFileSync(digestsPath, `${reference} ${id} ${digest}\n`);
  }

  const watch = start(solution, 'test 2A/initial-election --seeds 1 --watch');
  try {
    await expectOutput(watch, /1 passed[\s\S]*waiting for a change/);
    appendFileSync(join(solution, file), `${mistake}\n`);
    await expectOutput(watch, place);
  } finally {
    watch.child.kill();
  }
}
