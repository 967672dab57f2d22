// Looks for false alarms: `npm run soak -- --help`.
import { join } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { LabsError } from '../dist/base/errors.js';
import { packagePath } from '../dist/base/package-path.js';
import { usualJobs } from '../dist/execution/usual-jobs.js';
import { chooseTargets } from './soak/choose-targets.mjs';
import { correctDesigns } from './soak/designs.mjs';
import { soak } from './soak/soak.mjs';
import { SoakReport } from './soak/soak-report.mjs';
import { wholeNumber } from './whole-number.mjs';

/** @type {(text: string) => number} */
function positiveNumber(text) {
  if (Number(text) > 0) return Number(text);
  throw new InvalidArgumentError('Expected a number above 0.');
}

/** @type {(text: string) => RegExp} */
function pattern(text) {
  try {
    return new RegExp(text, 'i');
  } catch {
    throw new InvalidArgumentError("Expected a regular expression, such as 'search|crash'.");
  }
}

const command = new Command('npm run soak --')
  .description('Plays our correct designs with fresh seeds, and prints a replay command for each failure.')
  .argument(
    '[part...]',
    'names of any year (mapreduce, kvraft1/service), or numbers of --course or 2022 (default: all)',
  )
  .option('--minutes <n>', 'begin no further work after this time', positiveNumber, 10)
  .option('-j, --jobs <n>', 'number of workers', wholeNumber(1), usualJobs())
  .option('-t, --test <pattern>', 'only the tests that match this regular expression', pattern)
  .option('--design <pattern>', 'only the designs that match this regular expression', pattern)
  .addOption(new Option('--language <name>', 'only the designs in this language').choices(['typescript', 'go']))
  .option('--course <year>', 'only this year’s tests and designs (default: each design’s latest year with the part)')
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();

try {
  const { minutes, jobs, ...choice } = command.opts();
  process.chdir(packagePath());
  const targets = chooseTargets(await correctDesigns(), { ...choice, parts: command.args }, join('.labs', 'soak'));
  const report = new SoakReport(targets);
  process.once('exit', () => console.log(report.summary()));
  process.once('SIGINT', () => process.exit(130));
  const deadlineMs = performance.now() + minutes * 60_000;
  await soak(targets, {
    jobs,
    isOver: () => performance.now() >= deadlineMs,
    onRun(target, result, refuted) {
      for (const text of report.add(target, result, refuted)) console.log(text);
    },
  });
  process.exitCode = report.hasPassed ? 0 : 1;
} catch (error) {
  if (!(error instanceof LabsError)) throw error;
  console.error(`error: ${error.message}${error.hint ? `\nhint: ${error.hint}` : ''}`);
  process.exit(2);
}
