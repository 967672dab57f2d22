// Looks for false alarms: `npm run soak -- --help`.
import { join } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { LabsError } from '../src/base/errors.ts';
import { packagePath } from '../src/base/package-path.ts';
import { usualJobs } from '../src/runner/execution/usual-jobs.ts';
import { plantedBugs } from './rewrites/planted-bugs.mjs';
import { REWRITE_NAMES } from './rewrites/rewrite.mjs';
import { repeatTrial, soakRewrites } from './rewrites/soak-rewrites.mjs';
import { drawTrial, subjectsOf } from './rewrites/trial.mjs';
import { TrialReport } from './rewrites/trial-report.mjs';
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

/** @type {(text: string) => string[]} */
function rewriteNames(text) {
  const names = text.split(',').filter((name) => name !== '');
  if (names.every((name) => REWRITE_NAMES.includes(name))) return names;
  throw new InvalidArgumentError(`Expected some of ${REWRITE_NAMES.join(',')}.`);
}

const HOME = join('.labs', 'soak');
/** The share of the time that goes to rewrites, unless the options choose. */
const REWRITES_SHARE = 1 / 3;

/** @type {(flags: string, description: string) => Option} */
const onlyRewrites = (flags, description) => new Option(flags, description).implies({ only: 'rewrites' });

const command = new Command('npm run soak --')
  .description(
    'Plays our correct designs with fresh seeds, and then harmless rewrites of them and of the planted bugs. Prints a command for each failure.',
  )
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
  .addOption(new Option('--only <kind>', 'spend all the time on one kind of work').choices(['seeds', 'rewrites']))
  .addOption(onlyRewrites('--rewrites <names>', 'apply just these rewrites').argParser(rewriteNames))
  .addOption(onlyRewrites('--bug <id>', 'rewrite only this planted bug'))
  .addOption(onlyRewrites('--repeat <seed>', 'play one trial of rewrites, and keep its code').argParser(wholeNumber(0)))
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();

/** @type {(minutes: number) => () => boolean} */
function deadline(minutes) {
  const endMs = performance.now() + minutes * 60_000;
  return () => performance.now() >= endMs;
}

/** A report prints its summary at the end, even after Ctrl-C. @type {(report: SoakReport | TrialReport) => (...result: unknown[]) => void} */
function printing(report) {
  process.once('exit', () => console.log(report.summary()));
  return (...result) => {
    for (const text of report.add(...result)) console.log(text);
    if (!report.hasPassed) process.exitCode = 1;
  };
}

/** @type {(targets: import('./soak/choose-targets.mjs').Target[], minutes: number) => Promise<void>} */
async function playRewrites(targets, minutes) {
  const { jobs, rewrites, bug: id, repeat, only } = command.opts();
  const isChosen = ({ bug }) => (id ?? repeat) === undefined || bug?.id === id;
  const subjects = subjectsOf(targets, await plantedBugs()).filter(isChosen);
  if (subjects.length === 0 && only === undefined) return;
  if (subjects.length === 0) {
    throw new LabsError('bad-option', id ? `no chosen test has the bug '${id}'` : 'no chosen design can be rewritten', {
      hint: 'choose more parts, designs or tests; the bugs are in reference/planted-bugs',
    });
  }
  const onTrial = printing(new TrialReport());
  if (repeat === undefined)
    return soakRewrites(subjects, { home: HOME, jobs, rewrites, isOver: deadline(minutes), onTrial });
  const folder = join(HOME, `trial-${repeat}`);
  await repeatTrial(drawTrial(subjects[0], repeat, rewrites), folder, onTrial);
  console.log(`The original and the rewritten code are in ${folder}`);
}

try {
  const { minutes, jobs, only, course, test, design, language } = command.opts();
  process.chdir(packagePath());
  const targets = chooseTargets(await correctDesigns(), { parts: command.args, course, test, design, language }, HOME);
  process.once('SIGINT', () => process.exit(130));
  const share = { seeds: 0, rewrites: 1 }[only] ?? REWRITES_SHARE;
  if (share < 1)
    await soak(targets, { jobs, isOver: deadline(minutes * (1 - share)), onRun: printing(new SoakReport(targets)) });
  if (share > 0) await playRewrites(targets, minutes * share);
} catch (error) {
  if (!(error instanceof LabsError)) throw error;
  console.error(`error: ${error.message}${error.hint ? `\nhint: ${error.hint}` : ''}`);
  process.exit(2);
}
