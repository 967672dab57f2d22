// npm run bench -- questions [FOLDER TEST] measures a failing test in a terminal, and then questions about its run, on Linux.
// Without a folder, the failure is the hang of the planted bug S17. LABS_BENCH_BASELINE names a built clone of another version,
// which takes turns with this one in running the test.
import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { wholeNumber } from '../scripts/whole-number.mjs';
import { EXIT, LabsError } from '../src/base/errors.ts';
import { packagePath } from '../src/base/package-path.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { loadReference } from '../src/round/selfcheck/load-reference.ts';
import { writePatched } from '../src/runner/submission/source-patch.ts';
import { chosenClone, userPath } from './bugs/chosen-clone.mjs';
import { Student } from './edit-loop/student.mjs';
import { median } from './median.mjs';
import { sized } from './sized.mjs';

export async function run(words) {
  await new Command('npm run bench -- questions')
    .argument('[folder]', 'a solution that fails the test')
    .argument('[test...]', 'the words for labs test', ['shardkv/miss-change', '--seeds', '1'])
    .option('--edit <file>', 'a file of the lab, which is changed before each test', 'shardkv.ts')
    .option('--var <name>', 'a variable to ask about', 'held')
    .option('--rounds <n>', 'measurements of each command', wholeNumber(1), sized(3, 1))
    .exitOverride(({ exitCode }) => process.exit(exitCode && EXIT.usage))
    .action(benchmark)
    .parseAsync(words, { from: 'user' });
}

async function benchmark(folder, test, options) {
  const scratch = temporaryFolder('labs-');
  const solution = folder === undefined ? await withHang(join(scratch, 'hang')) : userPath(folder);
  const clones = [...new Set([resolve(packagePath()), chosenClone()])];
  const students = clones.map((clone, side) => new Student(clone, solution, join(scratch, `${side}`)));
  try {
    await timeFailure(students, test, options);
    await timeQuestions(students[0], options);
  } finally {
    for (const student of students) student.leave();
  }
}

/** @param {Student[]} students */
async function timeFailure(students, test, { edit, rounds }) {
  for (let round = 0; round < rounds; round++) {
    const timings = [];
    for (const student of students) {
      student.edit(edit);
      timings.push(await student.test(test));
    }
    const [ours, theirs] = timings;
    if (ours.exitCode !== EXIT.failed)
      throw new LabsError('bad-subject', `labs test ${test.join(' ')} exits with ${ours.exitCode}, and not with 1`);
    const ratio = theirs
      ? ` against ${theirs.seconds.toFixed(1)} s, ratio ${(ours.seconds / theirs.seconds).toFixed(2)}`
      : '';
    console.log(`to the error: ${ours.error?.realS.toFixed(1)} s; to the prompt: ${ours.seconds.toFixed(1)} s${ratio}`);
  }
}

/** @param {Student} student */
async function timeQuestions(student, { var: name, rounds }) {
  const cpuS = async (words) => {
    const { seconds, exitCode } = await student.cpuS(words);
    if (exitCode > EXIT.failed) throw new LabsError('bad-subject', `labs ${words.join(' ')} exits with ${exitCode}`);
    return seconds;
  };
  // The last two questions need longer records. The first time that they are asked makes those.
  const periods = sized([12, 120], []).map((endS) => ['--var', name, '--to', `${endS}s`]);
  for (const question of [['--var', name], ['--rpc', 'Get'], ['--at', '1s'], ...periods]) {
    const firstS = await cpuS(['explain', ...question]);
    const pairs = [];
    while (pairs.length < rounds) pairs.push([await cpuS(['explain', ...question]), await cpuS(['list'])]);
    const [laterS, ratio] = [median(pairs.map(([own]) => own)), median(pairs.map(([own, list]) => own / list))];
    const times = `${firstS.toFixed(2)} s of CPU time at first, then ${laterS.toFixed(2)} s`;
    console.log(`${question.join(' ')}: ${times}, ${ratio.toFixed(2)} times labs list`);
  }
}

async function withHang(folder) {
  const { LAB_BUGS } = await loadReference('planted-bugs', 'labs', 'index.ts');
  cpSync(packagePath('reference', 'labs'), folder, { recursive: true });
  writeFileSync(join(folder, 'grading.config.json'), '{ "version": 1, "course": "2022" }');
  writePatched(folder, LAB_BUGS.find(({ id }) => id === 'S17').patches);
  return folder;
}
