// Measures the CPU time of one short test against that of `go test -c`: with empty caches, and after an edit.
// Then it measures the build alone, in a process that lives on.
// LABS_BENCH_HAND_OUT names the folder `src` of a hand-out; the reference has no tester, and so a quicker `go test -c`.
import { appendFileSync, cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { findHandOut } from '../dist/submission/go/hand-out.js';
import { loadGo } from '../dist/submission/go/load-go.js';
import { childrenCpuSeconds, cpuSeconds } from './cpu-seconds.mjs';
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
  // The first builds warm the process up, and fill the user's caches.
  for (let round = 0; round < sized(4, 0); round++) await edited(() => buildSeconds(cwd));
  const builds = [];
  for (let round = 0; round < sized(5, 1); round++) builds.push(await edited(() => buildSeconds(cwd)));
  tellBuild('the build after an edit', builds.sort((a, b) => a.node + a.go - b.node - b.go)[builds.length >> 1]);
  tellBuild('the build without an edit', await buildSeconds(cwd));
  rmSync(folder, { recursive: true });
}

async function buildSeconds(folder) {
  const [own, children] = [process.cpuUsage(), childrenCpuSeconds()];
  await loadGo(findHandOut(folder), 'raft', undefined, undefined, { isInstrumented: true });
  const { user, system } = process.cpuUsage(own);
  return { node: (user + system) / 1e6, go: childrenCpuSeconds() - children };
}

function tellBuild(what, { node, go }) {
  console.log(`${what}: ${node.toFixed(2)} s in Node, ${go.toFixed(2)} s in Go's tools`);
}
