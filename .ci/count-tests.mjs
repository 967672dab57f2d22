// Names the costliest files and the failures of .ci/run, and counts the tests: node .ci/count-tests.mjs FOLDER
// The folder has the file `steps`, with the exit code and the command of each step, the file `times` of
// cpu-time.mjs, and Vitest's two reports.
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

const WINE = 'tests/platforms/wine';

/** The only tests that CI may skip, each with the reason. */
const MAY_BE_SKIPPED = [
  [/^tests\/long\/released-tokens\.test\.ts: .* (--go|Go) /, 'a digest of Go needs the version of Go that made it'],
  [/^tests\/platforms\/wine$/, 'Wine does not start on every machine, and a workflow runs the same on Windows itself'],
];

/** Exit codes of `timeout`, and of a test that cannot be set up. */
const [TIMED_OUT, KILLED, NOT_SET_UP] = [124, 137, 77];

const COSTLIEST_FILES = 20;

const [folder] = process.argv.slice(2);
const sum = { passed: 0, failed: 0, skipped: 0 };

// The end of the log may be all that somebody gets to see.
function fail(name, why) {
  sum.failed++;
  console.log(`FAILED ${name}\n${why.slice(0, 600)}`);
}

function skip(name) {
  const [, reason] = MAY_BE_SKIPPED.find(([pattern]) => pattern.test(name)) ?? [];
  if (reason === undefined) return fail(name, 'was skipped, and is not on the list in .ci/count-tests.mjs');
  sum.skipped++;
  console.log(`SKIPPED ${name}: ${reason}`);
}

const costliest = [...readFileSync(join(folder, 'times'), 'utf8').matchAll(/^(\d+) (.*)$/gm)]
  .map(([, ms, file]) => ({ file, seconds: Number(ms) / 1000 }))
  .sort((a, b) => b.seconds - a.seconds)
  .slice(0, COSTLIEST_FILES);
if (costliest.length > 0) console.log('The costliest files, in CPU time with that of their child processes:');
for (const { file, seconds } of costliest) console.log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);

for (const report of ['test.json', 'long.json']) {
  const path = join(folder, report);
  const files = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).testResults : [];
  if (files.length === 0) fail(report, 'these tests have not run to their end');
  for (const { name, message, assertionResults } of files) {
    const file = relative('.', name);
    if (message) fail(file, message);
    for (const { status, fullName, failureMessages } of assertionResults) {
      if (status === 'passed') sum.passed++;
      else if (status === 'failed') fail(`${file}: ${fullName}`, failureMessages.join('\n'));
      else skip(`${file}: ${fullName}`);
    }
  }
}

const hasFailedTest = sum.failed > 0;
for (const [, text, command] of readFileSync(join(folder, 'steps'), 'utf8').matchAll(/^(\d+) (.*)$/gm)) {
  const code = Number(text);
  if (command.startsWith(WINE) && code === 0) sum.passed++;
  else if (command.startsWith(WINE) && code === NOT_SET_UP) skip(WINE);
  else if (code === TIMED_OUT || code === KILLED) fail(command, 'hangs, or was killed');
  // A failed test has been counted already.
  else if (code !== 0 && !(hasFailedTest && command.includes('--outputFile'))) fail(command, `exit code ${code}`);
}

console.log(`Tests: ${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped`);
process.exitCode = sum.failed === 0 ? 0 : 1;
