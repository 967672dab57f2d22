// Measures the CPU time of opening a run, with its statements, variables and page, against that of `labs replay`. The code is
// built before. Both commands run without the race detector. For runs that fail, it does the same for the explanation of `labs explain`.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { loadReference } from '../dist/selfcheck/load-reference.js';
import { writePatched } from '../dist/submission/source-patch.js';
import { sized } from './sized.mjs';

const ROUNDS = sized(3, 1);

/** An applier that looks for work without a pause. */
const SPINS = ['src/raft/raft.go', 'rf.canApply.Wait()', 'rf.mu.Unlock()\n\t\t\trf.mu.Lock()'];

const RUNS = [
  ['TypeScript, Raft', 'labs', '2C/figure-8-unreliable@1v5'],
  ['TypeScript, a service', 'labs', '3A/many-partitions-many-clients@1v5'],
  ['Go, Raft', 'go', '2C/figure-8-unreliable@1v5'],
  ['Go, a service', 'go', '3A/many-partitions-many-clients@1v5'],
  ['Go, a loop that spins', 'go', '2B/basic-agree@1v5', SPINS],
];

/** Planted bugs whose runs are too long for the search that follows an explanation, so that the command ends with the explanation. */
const FAILING = ['M15', 'H01', 'asks-one-server'];

/** The shell's `times` ends with the user and system time of all that it has waited for. */
function cpuSeconds(args, cwd, course = '2022') {
  const command = [process.execPath, packagePath('bin', 'labs.js'), ...args, '--course', course, '--no-race'];
  const { stdout, stderr } = spawnSync('sh', ['-c', '"$@" >/dev/null; times', 'sh', ...command], {
    cwd,
    encoding: 'utf8',
  });
  if (stderr !== '') throw new Error(stderr);
  const times = [...stdout.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * minutes + Number(seconds), 0);
}

function medians(commands, folder, course) {
  const rounds = Array.from({ length: ROUNDS }, () => commands.map((args) => cpuSeconds(args, folder, course)));
  return commands.map((_, side) => rounds.map((times) => times[side]).sort((a, b) => a - b)[ROUNDS >> 1]);
}

/** ONLY=explanations leaves out the runs that pass. */
export async function run() {
  if (process.env.ONLY !== 'stories') openings();
  await explanations();
}

async function explanations() {
  const { LAB_BUGS } = await loadReference('planted-bugs', 'labs', 'index.ts');
  const { SINCE_2025 } = await loadReference('planted-bugs', 'student', 'index.ts');
  for (const id of sized(FAILING, FAILING.slice(0, 1))) {
    const { test, scenario = test, patches } = [...LAB_BUGS, ...SINCE_2025].find((bug) => bug.id === id);
    const parent = mkdtempSync(join(tmpdir(), 'labs-bench-'));
    const folder = join(parent, 'code');
    if (test) execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), folder]);
    else cpSync(packagePath('reference', 'labs'), folder, { recursive: true });
    writePatched(folder, patches);
    const commands = [
      ['replay', `${scenario}@1v5`, '--hints', 'off'],
      ['explain', `${scenario}@1v5`],
    ];
    if (test) for (const args of commands) cpuSeconds(args, folder, '2026');
    const [replay, explanation] = medians(commands, folder, '2026');
    console.log(
      `${id}: replay ${replay.toFixed(1)} s, story ${explanation.toFixed(1)} s, ratio ${(explanation / replay).toFixed(1)}`,
    );
    rmSync(parent, { recursive: true });
  }
}

function openings() {
  for (const [name, reference, token, [file, from, to] = []] of sized(RUNS, RUNS.slice(0, 1))) {
    const folder = mkdtempSync(join(tmpdir(), 'labs-bench-'));
    cpSync(packagePath('reference', reference), folder, { recursive: true });
    if (file) writeFileSync(join(folder, file), readFileSync(join(folder, file), 'utf8').replace(from, to));
    const commandsFor = (each) => [
      ['replay', each, '--hints', 'off'],
      ['explain', each, '--at', 'end', '--html', join(folder, 'run.html')],
    ];
    const short = token.startsWith('2') ? '2A/initial-election@1v5' : '3A/speed@1v5';
    if (reference === 'go') for (const args of commandsFor(short)) cpuSeconds(args, folder);
    const [replay, open] = medians(commandsFor(token), folder);
    console.log(
      `${name}: replay ${replay.toFixed(1)} s, opening ${open.toFixed(1)} s, ratio ${(open / replay).toFixed(1)}`,
    );
    rmSync(folder, { recursive: true });
  }
}
