// npm run bench -- ports PARTS FOLDER… holds our versions of the course's tests against the originals, for the solutions
// in these copies of the hand-out: `labs test --suite course` against `labs go test`, test by test. Each runs with one
// seed, and with more as long as they differ. A test is flaky if it passes and fails in the same tester.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { testsCalled } from '../dist/execution/plan.js';
import { findCourse } from '../dist/labs/courses/registry.js';
import { goNames } from '../dist/labs/lab-test/lab-test.js';
import { courseOf } from '../dist/submission/go/course-of.js';
import { findHandOut, folderOf } from '../dist/submission/go/hand-out.js';

const SEEDS_MAX = 5;
/** The course fails a test after 120 s, but only when it has ended. */
const TIMEOUT = '130s';

function labs(cwd, ...args) {
  const options = { cwd, encoding: 'utf8', maxBuffer: 2 ** 29 };
  const { stdout, stderr } = spawnSync(process.execPath, [packagePath('bin', 'labs.js'), ...args.map(String)], options);
  if (stdout === '' || stdout.includes('[build failed]')) throw new Error(stderr.trim().split('\n', 3).join(' '));
  return stdout;
}

/** The pairs of a port and its original, each with the verdicts of its runs: undefined, or the reason of a failure. */
function pairsOf(handOut, parts) {
  const ports = testsCalled(findCourse(courseOf(handOut)), parts.split(',')).filter(({ isExtra }) => !isExtra);
  return [...new Set(ports.map(({ entry }) => entry))].flatMap((entry) => {
    const folder = join(handOut.root, folderOf(handOut, entry.name));
    const listed = labs(folder, 'go', 'test', '-list', '.').split('\n');
    return ports.flatMap((port) => {
      const name = port.entry === entry && goNames(port).find((each) => listed.includes(each));
      return name ? { id: port.id, name, folder, ours: [], theirs: [] } : [];
    });
  });
}

function runBoth(root, pairs, seed) {
  if (pairs.length === 0) return;
  const options = ['--suite', 'course', '--no-race', '--seed', seed, '--seeds', 1, '--reporter', 'json'];
  const { parts } = JSON.parse(labs(root, 'test', ...pairs.map(({ id }) => id), ...options));
  for (const { id, status, courseStatus = status, failure } of parts.flatMap(({ tests }) => tests)) {
    const reason = courseStatus === 'passed' ? undefined : `${courseStatus}: ${failure?.message}`;
    pairs.find((pair) => pair.id === id).ours.push(reason);
  }
  for (const folder of new Set(pairs.map((pair) => pair.folder))) {
    const own = pairs.filter((pair) => pair.folder === folder);
    const flags = ['-run', `^(${own.map(({ name }) => name).join('|')})$`, '-seed', seed];
    let reason;
    for (const line of labs(folder, 'go', 'test', '-json', '-timeout', TIMEOUT, ...flags).match(/^\{.*/gm)) {
      const { Action, Test, Output = '' } = JSON.parse(line);
      if (Action === 'run') reason = undefined;
      reason ??= /^(Fatal|panic|fatal error): .*|(?<=^ {4})\S+\.go:\d+: .*|apply error.*/.exec(Output)?.[0];
      const verdict = Action === 'fail' ? (reason ?? 'it ends by itself') : undefined;
      if (['pass', 'fail'].includes(Action)) own.find(({ name }) => name === Test)?.theirs.push(verdict);
    }
  }
}

const failures = (runs) => runs.filter((reason) => reason !== undefined);
const differs = ({ ours, theirs }) => (ours[0] === undefined) !== (theirs[0] === undefined);

function kindOf(pair) {
  if ([pair.ours, pair.theirs].some((runs) => failures(runs).length % runs.length > 0)) return 'flaky';
  if (differs(pair)) return 'differ';
  return pair.ours[0] === undefined ? 'both pass' : 'both fail';
}

function summary(pairs) {
  const count = (kind) => pairs.filter((pair) => kindOf(pair) === kind).length;
  const kinds = ['both pass', 'both fail', 'differ', 'flaky'].map((kind) => `${count(kind)} ${kind}`).join(', ');
  return `${count('both pass') + count('both fail')} of ${pairs.length - count('flaky')} agree (${kinds})`;
}

/** Our solution, with one of its own tests under the name of the course's test that does the same. */
function example() {
  const folder = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  cpSync(packagePath('reference', 'go'), folder, { recursive: true });
  const path = join(folder, 'src', 'raft', 'raft_test.go');
  writeFileSync(path, readFileSync(path, 'utf8').replace('TestAllServersApplyTheSameCommands', 'TestBasicAgree2B'));
  return folder;
}

export async function run([parts = 'raft', ...folders]) {
  const all = [];
  for (const folder of folders.length > 0 ? folders : [example()]) {
    try {
      const handOut = findHandOut(folder);
      if (handOut === undefined) throw new Error('it is no hand-out');
      const pairs = pairsOf(handOut, parts);
      runBoth(handOut.root, pairs, 1);
      const doubtful = pairs.filter(differs);
      for (let seed = 2; seed <= SEEDS_MAX; seed++)
        runBoth(
          handOut.root,
          doubtful.filter((pair) => kindOf(pair) !== 'flaky'),
          seed,
        );
      console.log(`${folder}: ${summary(pairs)}`);
      for (const pair of doubtful) {
        const told = (runs) =>
          `fails ${failures(runs).length} of ${runs.length} ${failures(runs)[0]?.slice(0, 120) ?? ''}`;
        console.log(
          `  ${pair.name}, ${kindOf(pair)}\n    port      ${told(pair.ours)}\n    original  ${told(pair.theirs)}`,
        );
      }
      all.push(...pairs);
    } catch (error) {
      console.log(`${folder}: not compared: ${error.message}`);
    }
  }
  console.log(`all: ${summary(all)}`);
}
