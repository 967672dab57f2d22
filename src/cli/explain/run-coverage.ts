import chalk from 'chalk';
import { EXIT, LabsError } from '../../base/errors.ts';
import { checkOutput, writeOutput } from '../../base/output-file.ts';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import {
  asCoverProfile,
  asLcov,
  countReached,
  coverageOf,
  type FileCoverage,
  unreachedIn,
} from '../../failures/own-code/coverage.ts';
import { parseOwnCode } from '../../failures/own-code/parsed-code.ts';
import { SourceFiles } from '../../failures/own-code/source-files.ts';
import { hanging } from '../../report/explanation/format-code.ts';
import { findRun } from '../../round/find-run.ts';
import { loadCode } from '../../round/load-code.ts';
import { chooseTests } from '../../round/plan/choose-tests.ts';
import { parseJobs } from '../../round/plan/parse-count.ts';
import { openForPorts } from '../../round/plan/workspace.ts';
import { badOption } from '../../round/questions/check-questions.ts';
import { type ExplainOptions, hasQuestion } from '../../round/questions/explain-options.ts';
import { planRuns } from '../../runner/execution/plan.ts';
import { requirePort } from '../../runner/execution/require-port.ts';
import { TestRunner } from '../../runner/execution/test-runner.ts';
import { WorkerPool } from '../../runner/execution/worker-pool.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import type { RecordedCode } from '../../testkit/lab-test/observed-run/run-record.ts';
import { terminalSpinner } from '../spinner.ts';

/** `labs explain PART --coverage` runs each test once, and tells the lines that none has reached. Returns the exit code. */
export async function runCoverage(part: string, options: ExplainOptions): Promise<number> {
  const { html, lcov, coverprofile, suite } = options;
  if (hasQuestion(options))
    throw badOption(
      '--coverage cannot be combined with --at, --var, --line or --rpc',
      '--coverage measures all tests of a lab part; the other options inspect a single test run',
    );
  for (const path of [html, lcov, coverprofile]) if (path !== undefined) checkOutput(path);
  const jobs = parseJobs(options.jobs);
  const workspace = openForPorts(options);
  const { course, limits } = workspace.config;
  const { language } = workspace.submission;
  if (coverprofile !== undefined && !language.includes('Go'))
    throw badOption(`--coverprofile is Go's format, but this code is in ${language}`, 'use --lcov FILE');
  const plannedRuns = /@|\.json$/.test(part)
    ? [findRun(course, part)]
    : planRuns({
        course,
        parts: chooseTests(part.split(','), undefined, workspace),
        pattern: undefined,
        suite,
        seed: 1,
        seeds: 1,
      });
  for (const { test } of plannedRuns) requirePort(test, '--coverage');
  const submission = await loadCode(plannedRuns, { ...options, looks: true }, workspace);
  const reached = new Map<string, RecordedCode>();
  let [done, failed] = [0, 0];
  const spinner = (await terminalSpinner())?.start(`running ${plannedRuns.length} tests`);
  const startWorker = () => {
    const runner = new TestRunner({ submission, limits, consoleFd: undefined });
    return { run: (plannedRun: PlannedRun) => runner.run(plannedRun, 'coverage'), close: () => runner.close() };
  };
  await new WorkerPool(jobs)
    .run([{ tasks: [...plannedRuns], startWorker }], ({ test }, { run, observations: { coverage } }) => {
      if (run.failure !== null) failed++;
      if (spinner !== undefined) spinner.text = `running test ${++done} of ${plannedRuns.length}`;
      const before = reached.get(test.entry.name)?.reached ?? [];
      if (coverage)
        reached.set(test.entry.name, { ...coverage, reached: [...new Set([...before, ...coverage.reached])] });
    })
    .finally(() => spinner?.stop());
  const sources = new SourceFiles(workspace.submission.folder);
  const files = coverageOf(
    [...reached].map(([entry, code]) => parseOwnCode(code, submission.sourceMap(entry), sources).code),
  );
  if (files.length === 0) {
    throw new LabsError('nothing-to-show', `no test run of ${part} has reported which lines of code it executed`, {
      hint: `\`labs test ${part}\` shows why its tests stop early; \`labs doctor\` tells whether labs supports your Go`,
    });
  }
  const sum = (count: (file: FileCoverage) => number) => showNumber(files.reduce((all, file) => all + count(file), 0));
  const title = `${part}: ${plannedRuns.length === 1 ? '1 test reaches' : `${plannedRuns.length} tests reach`} ${sum(countReached)} of ${sum((file) => file.reached.size)} lines`;
  const caveat = [
    failed > 0 && `${failed} of the tests failed, and may have ended before they got further.`,
    plannedRuns.some(({ test }) => test.shortRuns) && 'Short runs that pass are not counted, and may reach more lines.',
  ]
    .filter(Boolean)
    .join(' ');
  console.log([...files.flatMap(formatFile), chalk.bold(title), ...(caveat ? [hanging('', caveat)] : [])].join('\n'));
  const pathOf = (file: string) => sources.pathOf(file);
  if (lcov !== undefined) writeOutput(lcov, asLcov(files, pathOf));
  if (coverprofile !== undefined) writeOutput(coverprofile, asCoverProfile(files, pathOf));
  if (html !== undefined) {
    const { renderCoveragePage } = await import('../../report/pages/render-coverage-page.ts');
    writeOutput(html, renderCoveragePage({ title, caveat, files }));
  }
  for (const path of [lcov, coverprofile, html]) if (path !== undefined) console.log(`wrote ${path}`);
  return EXIT.passed;
}

function formatFile(coverage: FileCoverage): string[] {
  const { file, lines, reached } = coverage;
  const stretches = unreachedIn(coverage);
  if (stretches.length === 0) return [];
  const count = countReached(coverage);
  const head = `${chalk.bold(shownLine(file))}: ${reached.size - count} of ${reached.size} lines never ran`;
  const rows = stretches.map(({ firstLine, lastLine }) =>
    hanging(
      `${(firstLine === lastLine ? `${firstLine}` : `${firstLine}–${lastLine}`).padStart(11)}  `,
      lines[firstLine - 1] ?? '',
    ),
  );
  return [head, ...(count === 0 ? [] : rows), ''];
}
