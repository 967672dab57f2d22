import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lossesOf } from '../../../src/class/grades/adjusted-points.ts';
import { Desk, HAS_SANDBOX } from '../../desk.ts';
import { gradesIn } from '../../example-class.ts';
import { buggyReference } from '../../scenario/search/buggy.ts';

/** The course's tests tolerate all of these. */
const FLAWS = {
  name: { file: 'mapreduce/files.ts', from: 'mr-out-$', to: 'mr-out$' },
  panic: {
    file: 'mapreduce/worker.ts',
    from: "case 'exit':\n        return;",
    to: "case 'exit':\n        throw new Error('late');",
  },
  balance: {
    file: 'shardctrler/rebalance.ts',
    from: 'const room = quotas(shards, gids);',
    to: 'const room = gids.length > shards.length + 1 ? new Map([[Math.min(...gids), shards.length]]) : quotas(shards, gids);',
  },
};

function deskOf(flaws, config = {}) {
  const desk = new Desk({ 'grading.config.json': JSON.stringify({ version: 1, course: '2022', seeds: 1, ...config }) });
  for (const id of flaws) cpSync(buggyReference(FLAWS[id]), join(desk.folder, 'class', id), { recursive: true });
  return desk;
}

/** Student → the rule behind each lost point. */
function lossesIn(desk, run) {
  const { submissions } = gradesIn(desk.folder, run);
  return Object.fromEntries(
    submissions.map((grade) => [
      grade.id,
      lossesOf(grade).flatMap(({ tests }) => tests.map(({ points, run }) => `${points} ${run?.failure?.rule}`)),
    ]),
  );
}

test.skipIf(!HAS_SANDBOX)(
  'a minor flaw that every test sees fails only the tests that are about it, and the staff can waive it for the class',
  async () => {
    const desk = deskOf(['name', 'panic']);
    await desk.labs('grade class --parts 1 --out run');
    expect(lossesIn(desk, 'run')).toEqual({
      name: ['1 mapreduce.clean-output', '1 mapreduce.clean-output'],
      panic: ['1 all.no-uncaught-error', '1 all.no-uncaught-error'],
    });
    expect(desk.scores()).toEqual({ name: 14, panic: 14 });
    expect(desk.read('run/report/index.html')).toMatch(
      /Broken rules.*mapreduce\.clean-output.*>name<\/bdi><\/a> \(−2\)/s,
    );
    expect(desk.read('run/report/submissions/name.html')).toMatch(/<dd>mapreduce\.clean-output: .*<dt>replay/s);
    const appeal = await desk.labs('verify run --student name');
    expect(appeal.stdout).toMatch(/^ +rule mapreduce\.clean-output: /m);

    const waiving = (...waive) =>
      writeFileSync(
        join(desk.folder, 'grading.config.json'),
        JSON.stringify({ version: 1, course: '2022', seeds: 1, waive }),
      );
    waiving('mapreduce.clean-outputs');
    expect((await desk.labs('regrade run --recount --out typo')).stderr).toContain(
      "did you mean 'mapreduce.clean-output'?",
    );
    waiving('mapreduce.clean-output');
    const recount = await desk.labs('regrade run --recount --out waived');
    expect(recount.stderr).toMatch(/2 of 2 submissions are graded again.*\n.*the waivers have changed/);
    expect(desk.scores('waived')).toEqual({ name: 16, panic: 14 });
    expect(desk.read('waived/report/index.html')).toContain('Waived rules</dt><dd>mapreduce.clean-output');
    const page = desk.read('waived/report/submissions/name.html');
    expect(page).toContain('your course has made the rule mapreduce.clean-output a warning');
    expect((await desk.labs('test 1 --submission class/name')).exitCode).toBe(0);
    // The student's own config lacks the waiver.
    waiving();
    const [, replay] = /class="copy">labs (replay [^<]*)/.exec(desk.read('waived/report/submissions/panic.html'));
    expect(replay).toContain('--waive mapreduce.clean-output');
    expect((await desk.labs('replay 1/wc@1 --strict --submission class/name')).exitCode).toBe(1);
    const waived = await desk.labs('replay 1/wc@1 --strict --submission class/name --waive mapreduce.clean-output');
    expect(waived.exitCode).toBe(0);
  },
);

test.skipIf(!HAS_SANDBOX)(
  'a flaw that the course’s tests tolerate costs nothing in their suite, and little in ours',
  async () => {
    const desk = deskOf(['panic', 'balance']);
    for (const suite of ['course', 'all']) await desk.labs(`grade class --parts 1,4A --suite ${suite} --out ${suite}`);
    expect(desk.scores('course')).toEqual({ balance: 19, panic: 19 });
    expect(lossesIn(desk, 'all').balance).toContain('1 shardctrler.balance');
    expect(lossesIn(desk, 'all').balance.length).toBeLessThanOrEqual(3);
  },
);
