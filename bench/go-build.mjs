// Measures the CPU time of one short test against that of `go test -c`: with empty caches, and after an edit.
// LABS_BENCH_HAND_OUT names the folder `src` of a hand-out; the reference has no tester, and so a quicker `go test -c`.
import { appendFileSync, cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { cpuSeconds } from './cpu-seconds.mjs';
import { sized } from './sized.mjs';

export async function run() {
  const folder = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  cpSync(process.env.LABS_BENCH_HAND_OUT ?? packagePath('reference', 'go', 'src'), folder, { recursive: true });
  const cwd = join(folder, existsSync(join(folder, 'raft1')) ? 'raft1' : 'raft');
  const caches = (name) => sized({ GOCACHE: join(folder, `.${name}`), XDG_CACHE_HOME: join(folder, `.${name}`) }, {});
  const options = (name) => ({ cwd, env: { ...process.env, GOTOOLCHAIN: 'local', ...caches(name) } });
  let edits = 0;
  const edited = (measure) => {
    appendFileSync(join(cwd, 'raft.go'), `\nvar edit${edits++} int\n`);
    return measure();
  };
  const go = () => cpuSeconds('go', ['test', '-c', '-o', join(folder, `test${edits}`)], options('go'));
  const test = [packagePath('bin', 'labs.js'), 'test', 'raft/election/initial-election', '--seeds', '1'];
  const labs = (...flags) => cpuSeconds(process.execPath, [...test, ...flags], options('labs'));
  const tell = (what, ours, theirs) =>
    console.log(`${what}: ${ours.toFixed(1)} s against ${theirs.toFixed(1)} s, ratio ${(ours / theirs).toFixed(2)}`);
  // The smallest size has the user's caches, and would compile a native library only for this.
  if (sized(true, false)) {
    tell('empty caches', labs(), go());
    const sums = [0, 0, 0];
    for (let round = 0; round < 4; round++)
      for (const [index, measure] of [go, labs, () => labs('--no-race')].entries()) sums[index] += edited(measure) / 4;
    tell('after an edit', sums[1], sums[0]);
    tell('after an edit, with --no-race', sums[2], sums[0]);
  } else console.log(`after an edit: ${edited(labs).toFixed(1)} s`);
  rmSync(folder, { recursive: true });
}
