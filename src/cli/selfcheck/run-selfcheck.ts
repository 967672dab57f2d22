import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import chalk from 'chalk';
import { EXIT, LabsError } from '../../base/errors.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { packagePath } from '../../base/package-path.ts';
import { shownPath } from '../../base/paths.ts';
import { noteNoEffect, printNotes } from '../../base/print-notes.ts';
import { referencePath } from '../../base/reference-path.ts';
import { suggest } from '../../base/suggest.ts';
import { installedGo } from '../../class/executors/go-release.ts';
import { loadSystemBugs } from '../../compare/system-bug.ts';
import { type LoadedConfig, loadConfig } from '../../config/load-config.ts';
import { partsCalled } from '../../config/names.ts';
import { planRuns } from '../../execution/plan.ts';
import { runPlan } from '../../execution/run-plan.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { RAFT_ENTRY } from '../../labs/raft/entry.ts';
import { openConfig } from '../../plan/open-config.ts';
import { parseCount, parseJobs } from '../../plan/parse-count.ts';
import { progressPrinter } from '../../report/with-progress.ts';
import type { Language } from '../../sdk/lab.ts';
import {
  type Check,
  type CheckedLab,
  type CheckOptions,
  checkOwnLab,
  describeRun,
} from '../../selfcheck/check-own-lab.ts';
import { isSound, type ReferenceReport, type SelfcheckDocument, selfcheckDocument } from '../../selfcheck/document.ts';
import { loadReference } from '../../selfcheck/load-reference.ts';
import { selfcheckPage } from '../../selfcheck/page.ts';
import { bugsOf, type LabBug } from '../../selfcheck/planted-bug.ts';
import { readLabBugs } from '../../selfcheck/read-lab-bugs.ts';
import { type BugEntry, checkBug, loadSolution } from '../../selfcheck/selfcheck.ts';
import type { Variant } from '../../selfcheck/variant.ts';
import { folderFor, LANGUAGE_NAMES, languagesOf } from '../../submission/languages.ts';
import type { LoadOptions } from '../../submission/submission.ts';
import type { PlannedRun } from '../../verdict/run-result.ts';
import { checkOutput, writeOutput } from '../output-file.ts';
import type { SelfcheckCommandOptions } from './options.ts';

/** Runs `labs selfcheck` and returns the exit code. */
export async function runSelfcheck(what: readonly string[], given: SelfcheckCommandOptions): Promise<number> {
  const here =
    given.course === undefined ? openConfig({ origins: { submissions: [] }, showFrom: process.cwd() }) : undefined;
  if (here?.scenarioFiles?.some(({ lab }) => lab)) return checkOwnLabs(what, here, given);
  noteNoEffect(given.language, '--language', 'without labs of your own');
  const options = { seeds: '20', ...given };
  const config: LoadedConfig = { ...loadConfig(packagePath(), { course: options.course }), entries: {} };
  const { course } = config;
  const { bugs, parts } = await choose(what, course);
  const seeds = Array.from({ length: parseCount('--seeds', options.seeds, 10_000) }, (_, i) => i + 1);
  const partSeeds = parseCount('--part-seeds', options.partSeeds ?? options.seeds, 10_000, 0);
  const jobs = parseJobs(options.jobs);
  if (options.page !== undefined) checkOutput(options.page);
  const isText = options.reporter === 'text';
  const startMs = performance.now();

  const entries = await inParallel(bugs, jobs, async (bug) => {
    const entry = await checkBug(bug, { config, seeds, partSeeds });
    if (isText) console.log(line(entry, bug));
    return entry;
  });
  const references = await checkReferences(parts, options, config, jobs);
  // A test is idle only if it ran. With 0 part seeds, only the directed tests ran.
  const tests = partSeeds === 0 ? [] : parts.flatMap((part) => testsOf(course, part).map(({ id }) => id));
  const document = selfcheckDocument(entries, references, tests);
  if (options.page !== undefined) {
    const seconds = (performance.now() - startMs) / 1_000;
    const year = options.course === undefined ? [] : [`--course ${options.course}`];
    const counts = `--seeds ${options.seeds} --part-seeds ${partSeeds} --reference-seeds ${options.referenceSeeds}`;
    const command = ['labs selfcheck', ...what, ...year, counts].join(' ');
    const machine = `${availableParallelism()} cores`;
    writeOutput(options.page, selfcheckPage(document, bugs, { course, command, machine, seconds }));
  }
  if (isText) printSummary(document);
  else process.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
  return isSound(document) ? EXIT.passed : EXIT.failed;
}

/** The planted bugs with these ids, and all bugs of the named parts. */
async function choose(what: readonly string[], course: Course): Promise<{ bugs: readonly LabBug[]; parts: string[] }> {
  const all = await bugsOf(course);
  const known = course.parts.map(({ id }) => id);
  if (what.length === 0) return { bugs: all, parts: known };
  const chosen = new Set<LabBug>();
  for (const name of what) {
    const named = partsCalled(course, name).map(({ id }) => id);
    const found = all.filter(({ id, part }) => id.toLowerCase() === name.toLowerCase() || named.includes(part));
    if (found.length === 0) throw await unknownBug(name, [...all.map(({ id }) => id), ...known]);
    for (const bug of found) chosen.add(bug);
  }
  const parts = new Set([...chosen].map(({ part }) => part));
  return { bugs: all.filter((bug) => chosen.has(bug)), parts: known.filter((part) => parts.has(part)) };
}

async function unknownBug(name: string, known: readonly string[]): Promise<LabsError> {
  const ofSystem = (await loadSystemBugs()).find(({ id }) => id.toLowerCase() === name.toLowerCase());
  if (ofSystem === undefined) {
    return new LabsError('unknown-bug', `'${name}' is neither a planted bug of a lab nor a part that has one`, {
      hint: suggest(name, known),
    });
  }
  const { id, system } = ofSystem;
  return new LabsError('unknown-bug', `${id} is a planted bug of ${system}, not of a lab`, {
    hint: `labs compare --plant ${id} shows that bug`,
  });
}

async function checkReferences(
  parts: readonly string[],
  options: SelfcheckCommandOptions,
  config: LoadedConfig,
  jobs: number,
): Promise<ReferenceReport[]> {
  const seeds = parseCount('--reference-seeds', options.referenceSeeds, 100_000, 0);
  if (seeds === 0) return [];
  const plannedRuns = planRuns({ course: config.course, parts, pattern: undefined, seed: 1, seeds });
  const onRaft = plannedRuns.filter(({ test: { entry } }) => entry === RAFT_ENTRY || entry.observesRaft);
  const substitutes = new Map([[RAFT_ENTRY, referencePath('second-raft')]]);
  const check = async (
    id: string,
    runs: readonly PlannedRun[],
    changes: LoadOptions = {},
  ): Promise<ReferenceReport> => {
    const tests = runs.map(({ test }) => test);
    const submission = await loadSolution(config, tests, changes);
    const results = await runPlan({ submission, plannedRuns: runs, jobs, limits: config.limits, consoleFd: undefined });
    const failed = results.filter(({ run }) => run.status !== 'passed').map(describeRun);
    return { id, runs: results.length, failures: failed.length, failed };
  };
  const reports = [await check('labs', plannedRuns), await check('second-raft', onRaft, { substitutes })];
  const { VARIANTS } = await loadReference<{ VARIANTS: readonly Variant[] }>('variants', 'index.ts');
  for (const { id, lab, patches } of VARIANTS) {
    const ofLab = plannedRuns.filter(({ test }) => test.entry.name === lab);
    reports.push(await check(id, ofLab, { patches }));
  }
  return reports.filter(({ runs }) => runs > 0);
}

/** Processes items, `jobs` at a time. The results are in the order of the items. */
async function inParallel<T, R>(items: readonly T[], jobs: number, work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  // All workers take from one queue.
  const queue = items.entries();
  const worker = async () => {
    for (const [position, item] of queue) results[position] = await work(item);
  };
  await Promise.all(Array.from({ length: jobs }, worker));
  return results;
}

function line(entry: BugEntry, bug: LabBug): string {
  const { seeds, catches, properties, warnedBy } = entry;
  const name = `${bug.id} ${bug.name}`.padEnd(32);
  const mark = entry.asExpected ? chalk.green('✓') : entry.onlyWarned ? chalk.yellow('!') : chalk.red('✗');
  if (entry.isControl) return `${mark} ${name} control: ${entry.partCaught} of ${seeds} seeds failed`;
  const directed = catches.find(({ test }) => test === bug.scenario)?.seedsAsExpected ?? 0;
  const counts = `test ${directed}/${seeds}, part ${entry.partCaughtAsExpected}/${seeds}`;
  const others = properties.filter((property) => !bug.expected.includes(property));
  const aside = others.length === 0 ? '' : chalk.dim(`; also reported: ${others.join(', ')}`);
  const warned = warnedBy.length === 0 ? '' : chalk.dim(`; only a warning in ${warnedBy.join(', ')}`);
  return `${mark} ${name} ${counts}${aside}${warned}`;
}

function printSummary({ summary, references, idleTests }: SelfcheckDocument): void {
  console.log('');
  for (const { id, runs, failures, failed } of references) {
    console.log(`reference ${id}: ${runs} runs, ${failures} failures`);
    for (const each of failed) console.log(`    ${each}`);
  }
  if (idleTests.length > 0) console.log(`tests that caught none of these bugs: ${idleTests.join(', ')}`);
  if (summary.onlyWarned > 0) console.log(`bugs that get only a warning, and cost no points: ${summary.onlyWarned}`);
  console.log(`caught as expected: ${summary.asExpected} of ${summary.total}; false alarms: ${summary.falseAlarms}`);
}

/** Runs `labs selfcheck` for the labs of a config, and returns the exit code. @param ids of bugs; none: everything. */
async function checkOwnLabs(
  ids: readonly string[],
  config: LoadedConfig,
  given: SelfcheckCommandOptions,
): Promise<number> {
  noteNoEffect(given.page, '--page', 'with labs of your own');
  noteNoEffect(given.partSeeds, '--part-seeds', 'with labs of your own');
  const labs = withoutAbsentGo(labsOf(config, given.language));
  const known = labs.flatMap(({ bugs }) => bugs.map(({ id }) => id));
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown !== undefined)
    throw new LabsError('unknown-bug', `no bugs.json of your labs has the id '${unknown}'`, {
      hint: suggest(unknown, known),
    });
  const options: CheckOptions = {
    config,
    jobs: parseJobs(given.jobs),
    seeds: given.seeds ? parseCount('--seeds', given.seeds, 10_000) : (config.seeds ?? (({ seeds }) => seeds)),
    solutionSeeds: parseCount('--reference-seeds', given.referenceSeeds, 100_000, 0),
    onProgress: progressPrinter(),
  };
  const print = given.reporter === 'text' ? console.log : () => {};
  const width = Math.max(...['solution', ...known].map(({ length }) => length));
  const checks: (Check & { lab: string; language: Language })[] = [];
  for (const lab of labs) {
    const { name, language } = lab;
    const bugs = lab.bugs.filter(({ id }) => ids.length === 0 || ids.includes(id));
    print(language === 'typescript' ? name : `${name} in ${LANGUAGE_NAMES[language]}`);
    for await (const check of checkOwnLab({ ...lab, bugs }, options, ids.length > 0)) {
      print(`  ${check.isOk ? chalk.green('✓') : chalk.red('✗')} ${check.id.padEnd(width)}  ${check.summary}`);
      for (const problem of check.problems) print(`      ${problem}`);
      for (const id of check.nearLimit ?? [])
        print(
          `      ${id} comes near the checker’s limit, so wrong code may get no verdict: read more often between its concurrent writes`,
        );
      checks.push({ lab: name, language, ...check });
    }
  }
  const passed = checks.filter(({ isOk }) => isOk).length;
  print(`\n${passed} of ${checks.length} checks pass`);
  if (given.reporter === 'json') process.stdout.write(`${JSON.stringify({ version: 1, checks }, null, 2)}\n`);
  return passed === checks.length ? EXIT.passed : EXIT.failed;
}

/** @throws LabsError for a lab without a solution or stubs, for a wrong bugs.json, and for a language that no lab has. */
function labsOf({ scenarioFiles = [], course }: LoadedConfig, only: Language | undefined): CheckedLab[] {
  const labs = uniqueBy(scenarioFiles, ({ labFolder }) => labFolder).flatMap(({ lab, labFolder }) => {
    if (!lab || !labFolder) return [];
    const tests = course.tests.filter(({ entry }) => entry.name === lab.name);
    const ids = tests.map(({ id }) => id);
    const languages = languagesOf(lab).filter((language) => language === (only ?? language));
    return languages.map((language) => {
      const folder = folderFor(labFolder, language);
      const missing = ['solution', 'stubs'].map((name) => join(folder, name)).find((path) => !existsSync(path));
      if (missing !== undefined) {
        throw new LabsError('bad-lab', `labs selfcheck needs the folder ${shownPath(missing)}`, {
          hint: 'this command is for the authors of a lab: see `labs help own-lab`. Students run `labs test`',
        });
      }
      return { name: lab.name, language, folder, tests, bugs: readLabBugs(folder, ids) };
    });
  });
  if (labs.length > 0) return labs;
  throw new LabsError('bad-option', `none of your labs has '${only}' among its languages`, {
    hint: 'leave out --language',
  });
}

/** Somebody who has only Node can still check a lab's other language. */
function withoutAbsentGo(labs: readonly CheckedLab[]): readonly CheckedLab[] {
  const others = labs.filter(({ language }) => language !== 'go');
  const hasOther = ({ name }: CheckedLab): boolean => others.some((other) => other.name === name);
  if (others.length === labs.length || !labs.every(hasOther) || installedGo() !== undefined) return labs;
  printNotes('note', ['Go is not installed, so the code in Go is not checked']);
  return others;
}
