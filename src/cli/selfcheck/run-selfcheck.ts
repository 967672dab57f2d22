import { availableParallelism } from 'node:os';
import chalk from 'chalk';
import { EXIT, LabsError } from '../../base/errors.ts';
import { checkOutput, writeOutput } from '../../base/output-file.ts';
import { packagePath } from '../../base/package-path.ts';
import { noteNoEffect } from '../../base/print-notes.ts';
import { referencePath } from '../../base/reference-path.ts';
import { suggest } from '../../base/suggest.ts';
import type { Variation } from '../../harness/variation.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { RAFT_ENTRY } from '../../labs/raft/entry.ts';
import { loadSystemBugs } from '../../lectures/compare/system-bug.ts';
import { openConfig } from '../../round/plan/open-config.ts';
import { parseCount, parseJobs } from '../../round/plan/parse-count.ts';
import { describeRun } from '../../round/selfcheck/check-own-lab.ts';
import { checkShortcuts, describeShortcut, SHORTCUTS, SURVEY_SEED } from '../../round/selfcheck/check-shortcuts.ts';
import {
  isSound,
  type ReferenceReport,
  type SelfcheckDocument,
  selfcheckDocument,
} from '../../round/selfcheck/document.ts';
import { loadReference } from '../../round/selfcheck/load-reference.ts';
import { selfcheckPage } from '../../round/selfcheck/page.ts';
import { bugsOf, type LabBug } from '../../round/selfcheck/planted-bug.ts';
import { type BugEntry, checkBug, loadSolution } from '../../round/selfcheck/selfcheck.ts';
import type { Variant } from '../../round/selfcheck/variant.ts';
import { type LoadedConfig, loadConfig } from '../../runner/config/load-config.ts';
import { partsCalled } from '../../runner/config/names.ts';
import { planRuns } from '../../runner/execution/plan.ts';
import { runPlan } from '../../runner/execution/run-plan.ts';
import type { LoadOptions } from '../../runner/submission/submission.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import { checkOwnLabs } from './check-own-labs.ts';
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
  const named = what.filter((name) => name !== SHORTCUTS);
  const isOnlyShortcuts = named.length < what.length;
  const { bugs, parts } = await choose(named, course);
  const seeds = Array.from({ length: parseCount('--seeds', options.seeds, 10_000) }, (_, i) => i + 1);
  const partSeeds = parseCount('--part-seeds', options.partSeeds ?? options.seeds, 10_000, 0);
  const jobs = parseJobs(options.jobs);
  if (options.page !== undefined) checkOutput(options.page);
  const isText = options.reporter === 'text';
  const startMs = performance.now();

  const entries = await inParallel(isOnlyShortcuts ? [] : bugs, jobs, async (bug) => {
    const entry = await checkBug(bug, { config, seeds, partSeeds });
    if (isText) console.log(line(entry, bug));
    return entry;
  });
  const references = isOnlyShortcuts ? [] : await checkReferences(parts, options, config, jobs);
  const shortcuts = isOnlyShortcuts || what.length === 0 ? await shortcutsIn(parts, config, jobs, isText) : undefined;
  // A test is idle only if it ran. With 0 part seeds, only the directed tests ran.
  const tests =
    partSeeds === 0 || isOnlyShortcuts ? [] : parts.flatMap((part) => testsOf(course, part).map(({ id }) => id));
  const document = { ...selfcheckDocument(entries, references, tests), ...(shortcuts && { shortcuts }) };
  if (options.page !== undefined) {
    const seconds = (performance.now() - startMs) / 1_000;
    const year = options.course === undefined ? [] : [`--course ${options.course}`];
    const counts = `--seeds ${options.seeds} --part-seeds ${partSeeds} --reference-seeds ${options.referenceSeeds}`;
    const command = ['labs selfcheck', ...what, ...year, counts].join(' ');
    const machine = `${availableParallelism()} cores`;
    writeOutput(
      options.page,
      selfcheckPage(document, isOnlyShortcuts ? [] : bugs, { course, command, machine, seconds }),
    );
  }
  if (isText && !isOnlyShortcuts) printSummary(document);
  if (!isText) process.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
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

/** Plays the students who do not do these parts, with one seed. */
async function shortcutsIn(
  parts: readonly string[],
  config: LoadedConfig,
  jobs: number,
  isText: boolean,
): Promise<NonNullable<SelfcheckDocument['shortcuts']>> {
  const reports = [];
  for (const part of parts) {
    const tests = testsOf(config.course, part).filter(({ points }) => points > 0);
    const submission = await loadSolution(config, tests, {});
    const play = (_: string, variation: Variation) => {
      const plannedRuns = tests.map((test) => ({ test, seed: variation.surveys ? SURVEY_SEED : 1, variation }));
      return runPlan({ submission, plannedRuns, jobs, limits: config.limits, consoleFd: undefined, judges: true });
    };
    for await (const report of checkShortcuts(tests, play)) {
      const { id, title, earned, points } = report;
      const lines = [`${part} ${id}: earns ${earned} of ${points} points if ${title}`, ...describeShortcut(report)];
      if (isText) console.log(lines.join('\n    '));
      reports.push({ part, ...report });
    }
  }
  return reports;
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
