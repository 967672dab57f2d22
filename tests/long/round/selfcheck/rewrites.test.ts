// A seeded sample of the trials that the soak draws. `scripts/rewrites/README.md` describes them.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { GO } from '../../../../scripts/rewrites/go.mjs';
import { plantedBugs } from '../../../../scripts/rewrites/planted-bugs.mjs';
import { REWRITE_NAMES } from '../../../../scripts/rewrites/rewrite.mjs';
import { drawTrial, repeatCommand, subjectsOf } from '../../../../scripts/rewrites/trial.mjs';
import { TYPESCRIPT } from '../../../../scripts/rewrites/typescript.mjs';
import { Workshop } from '../../../../scripts/rewrites/workshop.mjs';
import { chooseTargets } from '../../../../scripts/soak/choose-targets.mjs';
import { correctDesigns } from '../../../../scripts/soak/designs.mjs';
import { packagePath } from '../../../../src/base/package-path.ts';
import { IdleWorkers } from '../../../../src/runner/execution/idle-workers.ts';
import { writePatched } from '../../../../src/runner/submission/source-patch.ts';
import { folderWith } from '../../../cli/labs.ts';
import { hasGo } from '../../../go/has-go.ts';

/** A design, a part, a seed, and perhaps a planted bug. */
type Row = [design: string, part: string, seed: number, bug?: string];

const IN_TYPESCRIPT: Row[] = [
  ['labs', 'mapreduce', 1],
  ['labs', 'mapreduce', 2, 'M03'],
  ['labs', 'raft/log', 3],
  ['labs', 'raft/persistence', 4, 'R02'],
  ['labs', 'kvraft/service', 5],
  ['labs', 'kvsrv', 6],
  // Its tests need the server and the lock, which share a file.
  ['labs', 'kvsrv', 750_091_187],
  ['labs', 'shardctrler', 7],
];

const IN_GO: Row[] = [
  ['go', 'mapreduce', 1],
  ['go', 'mapreduce', 2, 'report-never-counts'],
  ['go', 'raft/log', 3, 'G04'],
  ['go', 'kvraft/service', 4],
  ['go-since-2025', 'kvraft1/service', 5],
];

const [designs, bugs] = [await correctDesigns(), await plantedBugs()];
const workers = new IdleWorkers(1);
afterAll(() => workers.close());
const home = folderWith({});
const workshop = new Workshop(home, workers);

function trialOf([design, part, seed, id]: Row, rewrites = REWRITE_NAMES) {
  const targets = chooseTargets(designs, { parts: [part], design: new RegExp(`^${design}$`) }, home);
  const subject = subjectsOf(targets, bugs).find(({ bug }) => bug?.id === id);
  return drawTrial(subject, seed, rewrites);
}

for (const [name, { rewrites }, rows] of [
  ['TypeScript', TYPESCRIPT, IN_TYPESCRIPT],
  ['Go', GO, IN_GO],
] as const) {
  describe.skipIf(name === 'Go' && !hasGo())(`in ${name}`, () => {
    const used = new Set<string>();

    test.for(rows.map((row) => [row.join(' '), row] as const))('the rewrites of %s change no mark', async ([, row]) => {
      const trial = trialOf(row);
      const { applied, findings } = await workshop.play(trial);
      for (const each of applied) used.add(each);
      expect(findings, repeatCommand(trial)).toEqual([]);
    });

    test('each rewrite has changed tested code', () => {
      expect(used).toEqual(new Set(Object.keys(rewrites)));
    });
  });
}

test('a trial finds a design that is not correct', async () => {
  const { bug, target, ...trial } = trialOf(['labs', 'mapreduce', 1, 'M03']);
  const write = (folder: string) => {
    target.design.write(folder);
    writePatched(folder, bug.patches);
  };
  const [wrong] = chooseTargets([{ ...target.design, write }], { parts: ['mapreduce'] }, home);
  const { findings } = await workshop.play({ ...trial, target: wrong });
  expect(findings[0]).toContain(`${bug.test} breaks mapreduce.`);
});

test('the command of a trial repeats it', async () => {
  const trial = trialOf(['labs', 'mapreduce', 8, 'M01'], ['exit-codes', 'identifiers']);
  await workshop.play(trial);
  const command = repeatCommand(trial).replace('npm run soak --', 'node scripts/soak.mjs');
  const { status, stdout, stderr } = spawnSync(command, { shell: true, encoding: 'utf8', cwd: packagePath() });
  expect(stdout, stderr).toContain(
    'typescript: 0 correct, 1 with a bug; exit-codes 1, identifiers 1\nRewrites: 1 passed',
  );
  expect(status).toBe(0);
  const workerIn = (folder: string) => readFileSync(join(folder, 'rewritten', 'mapreduce', 'worker.ts'), 'utf8');
  expect(workerIn(packagePath('.labs', 'soak', 'trial-8'))).toBe(workerIn(home));
});
