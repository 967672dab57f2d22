// Measures the CPU time of a default `labs test` of the Go reference, without its build. LABS_BENCH_BASELINE names a
// built clone of another version, which takes turns with this one. PARTS (2B,4A) and ROUNDS (3) change the size.
import { join, resolve } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { cpuSeconds } from './cpu-seconds.mjs';
import { sized } from './sized.mjs';

const BASELINE = process.env.LABS_BENCH_BASELINE;
const PARTS = process.env.PARTS?.split(',') ?? sized(['2B', '4A'], ['2A/initial-election']);
const ROUNDS = Number(process.env.ROUNDS ?? sized(3, 1));

export async function run() {
  const clones = [packagePath(), ...(BASELINE === undefined ? [] : [resolve(BASELINE)])];
  const options = { cwd: packagePath('reference', 'go'), env: { ...process.env, GOTOOLCHAIN: 'local' } };
  for (const part of PARTS) {
    const command = ['test', part, '--course', '2022', '--jobs', '1'];
    const round = () =>
      clones.map((clone) => cpuSeconds(process.execPath, [join(clone, 'bin', 'labs.js'), ...command], options));
    // The first round builds.
    if (sized(true, false)) round();
    const rounds = Array.from({ length: ROUNDS }, round);
    const [ours, theirs] = clones.map((_, side) => rounds.reduce((sum, seconds) => sum + seconds[side], 0) / ROUNDS);
    const against = theirs === undefined ? '' : ` against ${theirs.toFixed(1)} s, ratio ${(ours / theirs).toFixed(2)}`;
    console.log(`${part}: ${ours.toFixed(1)} s${against}`);
  }
}
