// Runs Gradescope's autograder on both references, on one core, and measures what a container has to provide.
// PARTS chooses the parts, by their numbers of 2022, and SEEDS the number of seeds.
// The first run in Go also compiles its standard library.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';
import { writeFiles } from '../src/class/autograders/archives.ts';
import { gradescopeAutograder } from '../src/class/autograders/autograder.ts';
import { memoryBytes, processTree } from './process-tree.mjs';
import { sized } from './sized.mjs';

const SAMPLE_MS = 500;
const TICKS_PER_S = 100;
const TIMEOUT_S = 3_600;

/** The threads of a process, and its CPU time so far; undefined if it has ended. */
function usageOf(pid) {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ').map(Number);
    return { threads: fields[17], cpuS: (fields[11] + fields[12]) / TICKS_PER_S };
  } catch {
    return undefined;
  }
}

const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);

async function measure(reference, parts) {
  const root = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  const config = JSON.stringify({
    version: 1,
    course: '2022',
    seeds: Number(process.env.SEEDS) || sized(undefined, 1),
  });
  writeFiles(
    join(root, 'source'),
    gradescopeAutograder({ config, parts, tool: Buffer.alloc(0), nodeVersion: '', timeoutS: TIMEOUT_S }),
  );
  cpSync(packagePath('reference', reference), join(root, 'submission'), { recursive: true });
  symlinkSync(packagePath('bin', 'labs.js'), join(root, 'labs'));
  const env = { ...process.env, LABS_AUTOGRADER: root, PATH: `${root}:${process.env.PATH}` };
  const child = spawn('taskset', ['-c', '0', join(root, 'source', 'run_autograder')], { env, stdio: 'ignore' });
  const peak = { bytes: 0, threads: 0 };
  // Nobody waits for the processes of a sandbox, so their time is sampled, too.
  const times = new Map();
  const sampling = setInterval(() => {
    const usages = processTree(child.pid).map((pid) => ({
      pid,
      threads: 0,
      cpuS: times.get(pid) ?? 0,
      ...usageOf(pid),
    }));
    for (const { pid, cpuS } of usages) times.set(pid, cpuS);
    peak.bytes = Math.max(peak.bytes, sum(usages.map(({ pid }) => memoryBytes(pid))));
    peak.threads = Math.max(peak.threads, sum(usages.map(({ threads }) => threads)));
  }, SAMPLE_MS);
  await once(child, 'close');
  clearInterval(sampling);
  const { tests } = JSON.parse(readFileSync(join(root, 'results', 'results.json'), 'utf8'));
  rmSync(root, { recursive: true });
  const points = `${sum(tests.map((test) => test.score))} of ${sum(tests.map((test) => test.max_score ?? 0))} points`;
  return `${points}, ${Math.round(sum([...times.values()]))} s of CPU time, ${Math.round(peak.bytes / 1e6)} MB, ${peak.threads} threads`;
}

export async function run() {
  const parts = (process.env.PARTS ?? '2A').split(' ');
  for (const reference of sized(['labs', 'go'], ['labs']))
    console.log(`reference/${reference}: ${await measure(reference, parts)}`);
}
