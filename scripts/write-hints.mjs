// Writes the bugs from which hints are made, by running every planted bug against the tests of its part, which takes
// long. With names of bugs as arguments, only these are run; the words of the others are brought up to date.
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { loadConfig } from '../dist/config/load-config.js';
import { SYMPTOMS_PATH } from '../dist/failures/diagnose/hints/bug-symptoms.js';
import { loadLabBugs } from '../dist/selfcheck/load-lab-bugs.js';
import { runBug, symptomsOf } from '../dist/selfcheck/observe-bug.js';

const wanted = new Set(process.argv.slice(2));
const before = new Map(JSON.parse(readFileSync(SYMPTOMS_PATH, 'utf8')).map((bug) => [bug.id, bug]));
const options = { config: loadConfig('.'), seed: 1, jobs: 1 };
const planted = (await loadLabBugs()).filter(({ control }) => control === undefined);
const symptoms = [];
let next = 0;

async function work() {
  while (next < planted.length) {
    const position = next++;
    const bug = planted[position];
    const { id, rule, hint, scenario } = bug;
    const known = before.get(id);
    if (known !== undefined && wanted.size > 0 && !wanted.has(id)) {
      symptoms[position] = { id, rule, hint, scenario, failures: known.failures };
      continue;
    }
    symptoms[position] = symptomsOf(bug, await runBug(bug, options));
    console.log(`${id} ${bug.name}`);
  }
}

await Promise.all(Array.from({ length: availableParallelism() }, work));
writeFileSync(SYMPTOMS_PATH, `${JSON.stringify(symptoms, null, 2)}\n`);
