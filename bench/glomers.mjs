// Measures the CPU time of `labs test PART` and of fly.io's command for each challenge, with all their processes.
// LABS_BENCH_SOLUTIONS names a folder of solutions (default: the reference), and LABS_BENCH_PARTS some parts: 2,3d.
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { CHALLENGES } from '../dist/labs/glomers/challenges.js';
import { entryFor } from '../dist/labs/glomers/define-test.js';
import { findSubmission } from '../dist/submission/find-submission.js';
import { candidatesFor } from '../dist/submission/glomers/choose-program.js';
import { findPrograms } from '../dist/submission/glomers/find-programs.js';
import { sized } from './sized.mjs';

const WIDE_AREA = '--node-count 25 --time-limit 20 --rate 100 --latency 100';
const BUSY = '--concurrency 2n --time-limit 20 --rate 1000';
const TXN = `${BUSY} --availability total --consistency-models`;
const FLY_FLAGS = {
  1: '--node-count 1 --time-limit 10',
  2: '--node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis partition',
  '3a': '--node-count 1 --time-limit 20 --rate 10',
  '3b': '--node-count 5 --time-limit 20 --rate 10',
  '3c': '--node-count 5 --time-limit 20 --rate 10 --nemesis partition',
  '3d': WIDE_AREA,
  '3e': WIDE_AREA,
  4: '--node-count 3 --time-limit 20 --rate 100 --nemesis partition',
  '5a': `--node-count 1 ${BUSY}`,
  '5b': `--node-count 2 ${BUSY}`,
  '5c': `--node-count 2 ${BUSY}`,
  '6a': `--node-count 1 ${TXN} read-uncommitted`,
  '6b': `--node-count 2 ${TXN} read-uncommitted --nemesis partition`,
  '6c': `--node-count 2 ${TXN} read-committed --nemesis partition`,
};

/** Node does not tell the CPU time of children. The shell does, in the last line of `times`. */
function measure(args) {
  const labs = [process.execPath, packagePath('bin', 'labs.js'), ...args, '--jobs', '1'];
  const script = '"$@" >/dev/null; code=$?; times; exit $code';
  const { stdout, status } = spawnSync('sh', ['-c', script, 'sh', ...labs], { encoding: 'utf8' });
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  const seconds = times.reduce((sum, [, minutes, rest]) => sum + 60 * minutes + Number(rest), 0);
  return `${seconds.toFixed(1)} s${status === 0 ? '' : ` (exit code ${status})`}`;
}

export async function run() {
  const folder = resolve(process.env.LABS_BENCH_SOLUTIONS ?? packagePath('reference', 'labs', 'glomers'));
  const parts = process.env.LABS_BENCH_PARTS?.split(',') ?? sized(undefined, ['1']);
  for (const { id, workload } of CHALLENGES.filter(({ id }) => parts?.includes(id) ?? true)) {
    const entry = entryFor(workload, id);
    const file = candidatesFor(entry, findPrograms(folder))[0]?.file;
    if (file === undefined) {
      console.log(`${id.padEnd(2)}  no program`);
      continue;
    }
    // Maelstrom gets a program that is built, too.
    await findSubmission(file).load([entry, entryFor(workload)]);
    const own = measure(['test', id, '--course', 'gossip-glomers', '--submission', file]);
    const typed = measure(['maelstrom', 'test', '-w', workload, '--bin', file, ...FLY_FLAGS[id].split(' ')]);
    console.log(`${id.padEnd(2)}  labs test ${own}, fly.io's command ${typed}`);
  }
}
