// Measures how many bugs from public reports a default run of their part catches (docs/reference/results.md).

import { definedTests, PARTS } from '../dist/labs/registry.js';
import { loadReference } from '../dist/selfcheck/load-reference.js';
import { firstFailure } from '../scripts/first-failure.mjs';
import { codeWith } from './planted-bug.mjs';
import { sized } from './sized.mjs';

const { REPORTED_BUGS: BUGS } = await loadReference('planted-bugs', 'reported', 'index.ts');

/** The bug with this id, or the bugs of this part. */
function bugsCalled(word) {
  const bugs = BUGS.filter(({ id, part }) => word === id || word === part);
  if (bugs.length > 0) return bugs;
  const parts = [...new Set(BUGS.map(({ part }) => part))].join(', ');
  console.error(
    `there is no reported bug '${word}'; give an id from reference/planted-bugs/reported, or a part: ${parts}`,
  );
  process.exit(2);
}

/** Runs the tests and seeds of `labs test PART` until one fails. */
async function caughtBy({ part, patches }) {
  const tests = definedTests(part);
  const { seeds } = PARTS.find(({ name }) => name === part);
  const code = await codeWith(patches, ...new Set(tests.map(({ entry }) => entry)));
  const cells = Array.from({ length: seeds }, (_, i) => tests.map((test) => ({ test, seed: i + 1 }))).flat();
  const failed = await firstFailure({ ...code, cells, jobs: 1 });
  return failed && `${failed.cell.test.name}@${failed.cell.seed}: ${failed.run.failure.property}`;
}

export async function run(words) {
  const bugs = new Set(words.length > 0 ? words.flatMap(bugsCalled) : sized(BUGS, BUGS.slice(0, 1)));
  let caught = 0;
  for (const bug of bugs) {
    const failure = await caughtBy(bug);
    if (failure !== undefined) caught++;
    console.log(failure === undefined ? `MISSED ${bug.id} (${bug.part})` : `caught ${bug.id} (${failure})`);
  }
  console.log(`caught: ${caught} of ${bugs.size}`);
}
