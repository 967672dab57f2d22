// node count-traces.mjs RUNS TOP PACKAGE TEST prints the different ends of a native test with one seed, in the sandbox and
// outside. It is a process of its own, so that it can have another Go.

import { findSandbox } from '../../src/base/sandbox/find-sandbox.ts';
import { Originals } from '../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../src/languages/go/go-test/original-runner.ts';

const [runs, top, folder, name] = process.argv.slice(2);
const built = await Originals.build({ top, folder, machine: 'native' });
const ends = new Set();
for (const sandbox of [undefined, findSandbox().sandbox]) {
  const runner = new OriginalRunner({ sandbox, limits: { memoryMb: 512, cpuS: 120 } });
  for (let run = 0; run < Number(runs); run++) {
    const { status, failure, realClock, digest } = await runner.run(built, { name, seed: 1 });
    ends.add(`${status} ${failure?.message ?? realClock ?? digest}`);
  }
  runner.close();
}
console.log([...ends].join('\n'));
