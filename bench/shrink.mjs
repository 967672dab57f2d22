// Shows the size of ten planted bugs' failures after labs shrink, with its default limits.

import { countFaults, describeFaults, formatMs } from '../dist/failures/shrink/describe-faults.js';
import { SHRINK_LIMITS } from '../dist/failures/shrink/limits.js';
import { shrink } from '../dist/failures/shrink/shrink.js';
import { definedTest } from '../dist/labs/registry.js';
import { plantedBugs, runnerWith } from './planted-bug.mjs';
import { sized } from './sized.mjs';

const BUGS = sized(['R02', 'R06', 'R19', 'R21', 'R32', 'K01', 'K03', 'C10', 'S06', 'M01'], ['R02']);
const SEED = 1;

export async function run() {
  for (const bug of await plantedBugs(BUGS)) {
    const test = definedTest(bug.scenario);
    const [buggy, reference] = [await runnerWith(bug.patches, test.entry), await runnerWith([], test.entry)];
    const start = performance.now();
    const shrunk = await shrink({
      from: { seed: SEED, variation: {} },
      run: async (candidate) => (await buggy.run({ test, ...candidate })).run,
      runCorrect: async (candidate) => (await reference.run({ test, ...candidate })).run,
      ...SHRINK_LIMITS,
    });
    const seconds = (performance.now() - start) / 1000;
    buggy.close();
    reference.close();
    const { run: smallest, runs } = shrunk;
    const size = `${countFaults(smallest)} faults, ${smallest.peers} servers, ${formatMs(smallest.virtualMs)}`;
    console.log(`\n${bug.id} ${bug.name}, ${test.id}: ${size}; ${seconds.toFixed(1)} s, ${runs} runs`);
    for (const line of describeFaults(smallest)) console.log(`  ${line}`);
    console.log(`  → ${smallest.failure.message}, at ${formatMs(smallest.failure.atMs)}`);
  }
}
