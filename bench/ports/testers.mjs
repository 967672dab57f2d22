// Both testers yield a verdict for each pair that they are given.

import { join, resolve } from 'node:path';
import { EXIT } from '../../src/base/errors.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { findLabTree, folderOf } from '../../src/languages/go/build/go-target.ts';
import { loadCode } from '../../src/round/load-code.ts';
import { planRuns } from '../../src/runner/execution/plan.ts';
import { concernsOneLab } from '../../src/runner/verdict/build-errors.ts';
import { LabsProcess } from '../bugs/labs-process.mjs';
import { workspaceOf } from '../bugs/read-subjects.mjs';
import { ResultsFile } from '../bugs/results-file.mjs';
import { hashOfBuild } from './hash-of.mjs';
import { runRealMapReduce } from './real-mapreduce.mjs';

/** The course fails a test after 120 s, but only when it has ended. */
const TIMEOUT = '130s';
const REASON = /^(Fatal|panic|fatal error): .*|(?<=^ {4})\S+\.go:\d+: .*|apply error.*/;

/**
 * The ports of the measured version, and the handout's own tests.
 *
 * @param {import('../bugs/labs-process.mjs').Labs} labs
 * @param {string} results the folder that keeps the verdicts.
 */
export function testersOf(labs, results) {
  const tester = (run, file, clone) => ({
    run: (...args) => run({ ...labs, clone }, ...args),
    file: new ResultsFile(join(results, `${file}.jsonl`), file),
  });
  return {
    ours: tester(runPorts, `ports-${hashOfBuild(labs.clone)}`, labs.clone),
    theirs: tester(runOriginals, 'originals', resolve(packagePath())),
  };
}

function start(labs, folder, pairs, args) {
  const cpuLimitS = labs.cpuLimitS * pairs.length;
  return new LabsProcess({ ...labs, cpuLimitS }, folder, [...args, '--jobs', 1].map(String));
}

async function* runPorts(labs, folder, pairs, seed) {
  const options = ['--suite', 'course', '--no-race', '--seed', seed, '--seeds', 1, '--reporter', 'json'];
  const ids = pairs.flatMap((pair) => pair.ids);
  const command = start(labs, folder, pairs, ['test', ...ids, ...options]);
  let output = '';
  for await (const line of command.lines()) output += line;
  if (command.isCutOff) return yield* pairs.map((pair) => [pair, { status: 'cut off' }]);
  // A wrong option has the same exit code as code that labs refuses, but never a report.
  if (command.exitCode === EXIT.usage && (output !== '' || (await isRefused(folder, ids))))
    return yield* pairs.map((pair) => [pair, { status: 'not built' }]);
  if (output === '') throw new Error(`labs test has no verdict: ${command.stderr}`);
  const tests = JSON.parse(output).parts.flatMap((part) => part.tests);
  for (const pair of pairs) {
    const failed = tests.find(
      ({ id, status, courseStatus = status }) => pair.ids.includes(id) && courseStatus !== 'passed',
    );
    const reason = failed && `${failed.id} ${failed.status}: ${failed.failure?.message}`;
    yield [pair, failed ? { status: 'failed', reason } : { status: 'passed' }];
  }
}

/** Builds the code in this process, because the command does not print its error's code. */
function isRefused(folder, ids) {
  const workspace = workspaceOf(folder);
  const runs = planRuns({ course: workspace.config.course, parts: ids, seed: 1, seeds: 1 });
  return loadCode(runs, {}, workspace).then(() => false, concernsOneLab);
}

async function* runOriginals(labs, folder, pairs, seed) {
  const labTree = findLabTree(folder);
  for (const lab of new Set(pairs.map((pair) => pair.lab))) {
    const own = pairs.filter((pair) => pair.lab === lab);
    if (lab === 'mapreduce') yield* runRealMapReduce(labs, labTree, own);
    else yield* runGoTest(labs, join(labTree.root, folderOf(labTree, lab)), own, seed);
  }
}

async function* runGoTest(labs, folder, pairs, seed) {
  const left = new Map(pairs.map((pair) => [pair.name, pair]));
  const flags = ['-run', `^(${[...left.keys()].join('|')})$`, '-seed', seed, '-timeout', TIMEOUT];
  const command = start(labs, folder, pairs, ['go', 'test', '-json', ...flags]);
  let reason;
  let isBuilt = true;
  for await (const line of command.lines()) {
    if (line.includes('[build failed]')) isBuilt = false;
    const { Action, Test, Output = '' } = line.startsWith('{') ? JSON.parse(line) : {};
    if (Action === 'run') reason = undefined;
    reason ??= REASON.exec(Output)?.[0];
    if (!['pass', 'fail'].includes(Action) || !left.has(Test)) continue;
    const verdict =
      Action === 'pass' ? { status: 'passed' } : { status: 'failed', reason: reason ?? 'it ends by itself' };
    yield [left.get(Test), verdict];
    left.delete(Test);
  }
  if (left.size > 0 && isBuilt && !command.isCutOff) throw new Error(`labs go test has no verdict: ${command.stderr}`);
  yield* [...left.values()].map((pair) => [pair, { status: isBuilt ? 'cut off' : 'not built' }]);
}
