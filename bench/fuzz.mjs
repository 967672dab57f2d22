// Counts, for each way of labs fuzz, the runs that show a bug within the same number of events.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { testsCalled } from '../dist/config/names.js';
import { WAYS } from '../dist/execution/search/search.js';
import { fuzz } from '../dist/failures/fuzz/fuzz.js';
import { findCourse, UNNAMED_COURSE } from '../dist/labs/courses/registry.js';
import { definedTest } from '../dist/labs/registry.js';
import { codeWith, plantedBugs } from './planted-bug.mjs';
import { sized } from './sized.mjs';

/** Bugs that need a rare order of messages. */
const BUGS = sized(['R19', 'R21', 'R32', 'K04'], ['R19']);
const COURSE = findCourse(UNNAMED_COURSE);
const SEED = 1;
const MAX_EVENTS = sized(150_000, 1);

async function search(code, part, ways) {
  const { runs, failedRuns } = await fuzz({
    ...code,
    course: COURSE,
    tests: testsCalled(COURSE, [part]),
    seed: SEED,
    ways,
    maxEvents: MAX_EVENTS,
    jobs: sized(2, 1),
    corpusPath: join(mkdtempSync(join(tmpdir(), 'labs-bench-')), 'fuzz.jsonl'),
    signal: new AbortController().signal,
  });
  return `${failedRuns} of ${runs}`;
}

export async function run() {
  for (const bug of await plantedBugs(BUGS)) {
    const part = COURSE.parts.find(({ name }) => name === bug.part).id;
    const code = await codeWith(bug.patches, definedTest(bug.scenario).entry);
    const results = [];
    for (const way of sized(WAYS, WAYS.slice(0, 1))) results.push(`${way} ${await search(code, part, [way])}`);
    results.push(`all in turn ${await search(code, part, sized(WAYS, WAYS.slice(0, 2)))}`);
    console.log(`${bug.id} ${bug.name} (${bug.part}): ${results.join(', ')}`);
  }
}
