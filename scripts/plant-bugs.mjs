// Plants bugs mechanically in the references, one at a time, and lists those that no test notices
// (bench/README.md).
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Argument, Command } from 'commander';
import { packagePath } from '../src/base/package-path.ts';
import { definedTests, PARTS } from '../src/labs/registry.ts';
import { findSubmission } from '../src/languages/find-submission.ts';
import { loadConfig } from '../src/runner/config/load-config.ts';
import { firstFailure } from './first-failure.mjs';
import { withChange } from './line-changes.mjs';
import { diffOf, mutantsOf } from './mutants.mjs';
import { wholeNumber } from './whole-number.mjs';

/** Name → the reference, the folder in it that is changed, and the labs whose tests judge the change. */
const TARGETS = new Map([
  ...['mapreduce', 'raft', 'kvraft', 'shardctrler', 'shardkv', 'kvsrv', 'kvraft1', 'shardkv1'].map((lab) => [
    lab,
    { reference: 'labs', folder: lab, labs: [lab] },
  ]),
  ['rsm', { reference: 'labs', folder: 'rsm', labs: ['rsm', 'kvraft'] }],
  ...['raft', 'kvraft', 'shardctrler', 'shardkv'].map((lab) => [
    `go/${lab}`,
    { reference: 'go', folder: `src/${lab}`, labs: [lab] },
  ]),
]);
/** The simulator runs neither Go's own tests nor the stand-in for the persister. */
const UNUSED = /_test\.go$|^persister\.go$/;
/** Id of a change → the reason why it breaks no rule. */
const HARMLESS = JSON.parse(readFileSync(packagePath('reference', 'planted-bugs', 'harmless.json'), 'utf8'));
const CAUGHT_SHARE_MIN = 0.95;

const config = { ...loadConfig(packagePath()), entries: {} };

function changesIn(root, folder) {
  const names = readdirSync(join(root, folder)).filter((name) => !UNUSED.test(name));
  return mutantsOf(
    names.map((name) => ({ file: `${folder}/${name}`, source: readFileSync(join(root, folder, name), 'utf8') })),
  );
}

/**
 * Runs the tests with one seed, until one fails. That test moves to the front, because it may catch the next change, too.
 *
 * @returns the outcome, and what shows it.
 */
async function judge(root, tests, jobs) {
  let submission;
  try {
    submission = await findSubmission(root, config).load([...new Set(tests.map(({ entry }) => entry))]);
  } catch (error) {
    if (!/does not compile/.test(error.message)) throw error;
    return ['invalid', 'it does not compile'];
  }
  const plannedRuns = tests.map((test) => ({ test, seed: 1 }));
  const failed = await firstFailure({ submission, plannedRuns, jobs, limits: config.limits });
  if (failed === undefined) return ['missed', 'no test fails'];
  const { test } = failed.plannedRun;
  tests.unshift(...tests.splice(tests.indexOf(test), 1));
  return ['caught', `${test.name}: ${failed.run.failure.property}`];
}

async function plantIn(name, { sample, only, jobs }) {
  const { reference, folder, labs } = TARGETS.get(name);
  const tests = PARTS.filter(({ name }) => labs.includes(name.split('/')[0])).flatMap(({ name }) => definedTests(name));
  const root = mkdtempSync(join(tmpdir(), 'labs-plant-'));
  try {
    cpSync(packagePath('reference', reference), root, { recursive: true });
    const changes = changesIn(root, folder);
    const row = { name, possible: changes.length, caught: 0, harmless: 0, missed: 0, invalid: 0 };
    for (const change of changes.slice(0, sample).filter(({ id }) => only?.includes(id) ?? true)) {
      const { id, file, line, kind, source } = change;
      writeFileSync(join(root, file), withChange(source, change));
      const [outcome, why] = id in HARMLESS ? ['harmless', HARMLESS[id]] : await judge(root, tests, jobs);
      writeFileSync(join(root, file), source);
      row[outcome]++;
      console.log(`${outcome.padEnd(8)} ${id} ${file}:${line}, ${kind} (${why})`);
      if (outcome === 'missed') console.log(diffOf(change).join('\n'));
    }
    return row;
  } finally {
    rmSync(root, { recursive: true });
  }
}

await new Command('plant-bugs')
  .addArgument(new Argument('<code...>', 'the code to change').choices([...TARGETS.keys()]))
  .option('--sample <n>', 'number of changes of each code (default: all)', wholeNumber(1))
  .option('--only <id...>', 'ids of the changes to try')
  .option('--jobs <j>', 'worker processes', wholeNumber(1), 1)
  .action(async (names, options) => {
    const rows = [];
    for (const name of names) rows.push(await plantIn(name, options));
    console.table(rows);
    const [caught, missed] = ['caught', 'missed'].map((outcome) => rows.reduce((sum, row) => sum + row[outcome], 0));
    console.log(`caught: ${caught} of the ${caught + missed} changes that are not known to be harmless`);
    process.exitCode = caught >= CAUGHT_SHARE_MIN * (caught + missed) ? 0 : 1;
  })
  .parseAsync();
