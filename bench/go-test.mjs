// npm run bench -- go-test [-run=3B] FOLDER… runs the tests of Go packages with `go test` and with `labs go test`, both
// built beforehand, and compares times and verdicts. The tester of 2026 needs its `make raft1-build` first.
// With LABS_BENCH_BASELINE it compares the CPU time of `labs go test` after an edit with that of another version.
import { appendFileSync, cpSync } from 'node:fs';
import { join, relative } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { rootOf } from '../src/languages/go/build/go-test/go-package.ts';
import { goFiles } from '../src/languages/go/build/source-files.ts';
import { chosenClone, userPath } from './bugs/chosen-clone.mjs';
import { LABS, timeCommand } from './time-command.mjs';

/** @typedef {import('./time-command.mjs').Timed} Timed */

export const GO_TEST = ['go', 'test', '-json', '-vet=off', '-count=1'];
/** A test that begins builds the programs that it starts, too. */
export const BUILD_ONLY = ['-timeout', '1ms'];

/** @param {Timed} timed a command that prints the events of `go test -json`. @returns {Map<string, 'pass' | 'fail'>} */
export function verdictsOf({ lines }) {
  const events = lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line));
  return new Map(events.flatMap(({ Test, Action }) => (Test && /pass|fail/.test(Action) ? [[Test, Action]] : [])));
}

/** For each verdict of `go test`, whether `labs go test` has the same. @param {Timed} theirs @param {Timed} ours */
export function agreements(theirs, ours) {
  const simulated = verdictsOf(ours);
  return [...verdictsOf(theirs)].map(([name, verdict]) => simulated.get(name) === verdict);
}

export async function run(words) {
  const flags = words.filter((word) => word.startsWith('-'));
  const folders = words.filter((word) => !flags.includes(word));
  for (const cwd of folders.length > 0 ? folders.map(userPath) : [packagePath('reference', 'go', 'src', 'raft')]) {
    if (process.env.LABS_BENCH_BASELINE) {
      await againstBaseline(cwd, flags);
      continue;
    }
    const timed = [];
    for (const command of [GO_TEST, [...LABS, ...GO_TEST, '-jobs', '1']]) {
      await timeCommand([...command, ...flags, ...BUILD_ONLY], { cwd });
      timed.push(await timeCommand([...command, ...flags], { cwd }));
    }
    const [theirs, ours] = timed.map(({ realS, cpuS }) => `${realS.toFixed(1)} s, ${cpuS.toFixed(1)} s of CPU time`);
    const same = agreements(...timed);
    const verdicts = `${same.filter(Boolean).length} of ${same.length} verdicts agree`;
    const ratio = `${(timed[1].cpuS / timed[0].realS).toFixed(3)} of the real time of go test`;
    const memory = `largest process ${Math.round(timed[1].peakBytes / 2 ** 20)} MB`;
    console.log(`${cwd}: go test ${theirs}; labs go test ${ours} (${ratio}), ${memory}; ${verdicts}`);
  }
}

/** @param {string} folder @param {string[]} flags */
async function againstBaseline(folder, flags) {
  const root = join(temporaryFolder('labs-'), 'src');
  cpSync(rootOf(folder), root, { recursive: true });
  const cwd = join(root, relative(rootOf(folder), folder));
  const edited = goFiles(cwd).find((name) => !name.endsWith('_test.go'));
  const timed = [];
  for (const clone of [packagePath(), chosenClone()]) {
    const command = [process.execPath, join(clone, 'bin', 'labs.js'), 'go', 'test', '-jobs=1', ...flags];
    await timeCommand([...command, ...BUILD_ONLY, '-failfast'], { cwd });
    appendFileSync(join(cwd, edited), `\nfunc init() { _ = ${Date.now()} }\n`);
    timed.push(await timeCommand(command, { cwd }));
  }
  const [ours, theirs] = timed.map(({ cpuS, exitCode }) => `${cpuS.toFixed(1)} s (exit ${exitCode})`);
  console.log(`${folder}: CPU time ${ours} against ${theirs}, ratio ${(timed[0].cpuS / timed[1].cpuS).toFixed(2)}`);
}
