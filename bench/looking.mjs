// Measures the CPU time of opening a run, with its statements, variables and page, against that of `labs replay`. The code is
// built before. Both commands run without the race detector.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { sized } from './sized.mjs';

const ROUNDS = sized(3, 1);

/** An applier that looks for work without a pause. */
const SPINS = ['src/raft/raft.go', 'rf.canApply.Wait()', 'rf.mu.Unlock()\n\t\t\trf.mu.Lock()'];

const RUNS = [
  ['TypeScript, Raft', 'labs', '2C/figure-8-unreliable@1'],
  ['TypeScript, a service', 'labs', '3A/many-partitions-many-clients@1'],
  ['Go, Raft', 'go', '2C/figure-8-unreliable@1'],
  ['Go, a service', 'go', '3A/many-partitions-many-clients@1'],
  ['Go, a loop that spins', 'go', '2B/basic-agree@1', SPINS],
];

/** The shell's `times` ends with the user and system time of all that it has waited for. */
function cpuSeconds(args, cwd) {
  const command = [process.execPath, packagePath('bin', 'labs.js'), ...args, '--course', '2022', '--no-race'];
  const { stdout, stderr } = spawnSync('sh', ['-c', '"$@" >/dev/null; times', 'sh', ...command], {
    cwd,
    encoding: 'utf8',
  });
  if (stderr !== '') throw new Error(stderr);
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * minutes + Number(seconds), 0);
}

export async function run() {
  for (const [name, reference, token, [file, from, to] = []] of sized(RUNS, RUNS.slice(0, 1))) {
    const folder = mkdtempSync(join(tmpdir(), 'labs-bench-'));
    cpSync(packagePath('reference', reference), folder, { recursive: true });
    if (file) writeFileSync(join(folder, file), readFileSync(join(folder, file), 'utf8').replace(from, to));
    const commandsFor = (each) => [
      ['replay', each, '--hints', 'off'],
      ['explain', each, '--at', 'end', '--html', join(folder, 'run.html')],
    ];
    const short = token.startsWith('2') ? '2A/initial-election@1' : '3A/speed@1';
    if (reference === 'go') for (const args of commandsFor(short)) cpuSeconds(args, folder);
    const rounds = Array.from({ length: ROUNDS }, () => commandsFor(token).map((args) => cpuSeconds(args, folder)));
    const [replay, open] = [0, 1].map((side) => rounds.map((times) => times[side]).sort((a, b) => a - b)[ROUNDS >> 1]);
    console.log(
      `${name}: replay ${replay.toFixed(1)} s, opening ${open.toFixed(1)} s, ratio ${(open / replay).toFixed(1)}`,
    );
    rmSync(folder, { recursive: true });
  }
}
