// npm run bench -- edit-loop [MEASURE] [FOLDER…] measures the time for which a student waits, on Linux. Folders are those of
// the benchmark `bugs`. LABS_BENCH_BASELINE names a built clone of another version, which takes turns with this one.
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Argument, Command } from 'commander';
import { withChange } from '../scripts/line-changes.mjs';
import { wholeNumber } from '../scripts/whole-number.mjs';
import { EXIT } from '../src/base/errors.ts';
import { packagePath } from '../src/base/package-path.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { chosenClone, userPath } from './bugs/chosen-clone.mjs';
import { drawMutants } from './bugs/draw-mutants.mjs';
import { readSubjects } from './bugs/read-subjects.mjs';
import { writeReferenceSubjects } from './bugs/reference-subjects.mjs';
import { Student } from './edit-loop/student.mjs';
import { course, whole } from './edit-loop/verdict-measures.mjs';
import { median } from './median.mjs';
import { sized } from './sized.mjs';

/** Time for the workers of a command that was stopped to end, ms. */
const SETTLE_MS = 1_100;
/** Options that choose one short test of a part. */
const SHORT = ['--suite', 'course', '--seeds', '1', '--run', 'Basic|InitialElection|StaticShards|InitQuery'];

/** Each takes the students, this version's first, and yields what it has measured with a figure for each of them. */
const MEASURES = { verdict, course, whole, failure, 'first-run': firstRun, cpu, speed, grade };

export async function run(words) {
  await new Command('npm run bench -- edit-loop')
    .addArgument(new Argument('[measure]').choices(Object.keys(MEASURES)).default('verdict'))
    .argument('[folder...]', 'folders of solutions, each with a bench.json (default: the Go reference)')
    .option('--rounds <n>', 'edits, failing mutants or first runs of each solution', wholeNumber(1), sized(3, 1))
    .option('--only <id,…>', 'the mutants to try (default: those of seed 1)', (text) => text.split(','))
    .option('--parts <part,…>', 'the parts for `course` and `whole` (default: those of bench.json)', (text) =>
      text.split(','),
    )
    .option('--mutant', 'with `whole`, plant a mutant that fails the course’s tests')
    .option('--brief', 'warm up with one short test, not with the whole part')
    .exitOverride(({ exitCode }) => process.exit(exitCode && EXIT.usage))
    .action(benchmark)
    .parseAsync(words, { from: 'user' });
}

async function benchmark(measure, folders, options) {
  const scratch = temporaryFolder('labs-');
  const clones = [...new Set([resolve(packagePath()), chosenClone()])];
  const given = folders.length > 0 ? folders.map(userPath) : [join(writeReferenceSubjects(scratch), 'solution')];
  const ratios = new Map();
  for (const subject of readSubjects(given)) {
    const students = clones.map((clone, side) => new Student(clone, subject.folder, join(scratch, `${side}`)));
    for await (const { what, of = '', figures, unit = 's' } of MEASURES[measure](students, subject, options)) {
      const [ours, theirs] = figures.map((figure) => `${figure.toFixed(unit === 's' ? 2 : 0)} ${unit}`);
      const ratio = figures[0] / figures[1];
      const against = theirs === undefined ? '' : ` against ${theirs}, ratio ${ratio.toPrecision(2)}`;
      console.log(
        `${[subject.name, ...(options.parts ?? subject.parts), of].join(' ').trim()}, ${what}: ${ours}${against}`,
      );
      if (theirs !== undefined) ratios.set(what, [...(ratios.get(what) ?? []), ratio]);
    }
    for (const student of students) student.leave();
    await sleep(SETTLE_MS);
  }
  for (const [what, all] of ratios) console.log(`${what}: median ratio ${median(all).toPrecision(2)} of ${all.length}`);
}

async function inTurn(students, task) {
  const results = [];
  for (const student of students) results.push(await task(student));
  return results;
}

/** Both versions get warm workers. */
async function warmUp(students, { parts }, { brief }) {
  await inTurn(students, (student) => student.test(brief ? [...parts, ...SHORT] : parts));
}

async function* verdict(students, subject, options) {
  const { parts, files } = subject;
  await warmUp(students, subject, options);
  let edited = [];
  for (let round = 0; round < options.rounds; round++) {
    edited = await inTurn(students, (student) => {
      student.edit(files[0]);
      return student.test(parts);
    });
    yield { what: 'after an edit', of: exitCodes(edited), figures: edited.map(({ seconds }) => seconds) };
    if (edited.every(({ verdict }) => verdict !== undefined))
      yield { what: 'until the course’s verdict', figures: edited.map(({ verdict }) => verdict.realS) };
    yield { what: 'CPU time after an edit', figures: edited.map(({ cpuS }) => cpuS) };
  }
  yield { what: 'peak of a worker', figures: edited.map(({ workerBytes }) => workerBytes / 1e6), unit: 'MB' };
  const unedited = await inTurn(options.brief ? students.slice(0, 1) : students, (student) => student.test(parts));
  yield { what: 'no edit', figures: unedited.map(({ seconds }) => seconds) };
}

/** Mutants that fail in neither version, or do not compile, are replaced. The solution must fail no test by itself. */
async function* failure(students, subject, options) {
  await warmUp(students, subject, options);
  const isWanted = ({ id, file }) => subject.files.includes(file) && (options.only?.includes(id) ?? true);
  let left = options.rounds;
  for (const { id, source, ...change } of drawMutants(subject.folder, subject.labFiles, 1).filter(isWanted)) {
    const figures = [];
    for (const student of students) {
      const path = join(student.folder, change.file);
      const before = readFileSync(path);
      writeFileSync(path, withChange(source, change));
      // No result of an earlier measurement may be in the cache.
      student.edit(change.file);
      const { failureS } = await student.test(subject.parts, 'failure');
      writeFileSync(path, before);
      await sleep(SETTLE_MS);
      if (failureS === undefined) break;
      figures.push(failureS);
    }
    if (figures.length < students.length) continue;
    yield { what: 'to the failure', of: id, figures };
    if (--left === 0) return;
  }
}

async function* firstRun(students, { parts }, { rounds }) {
  for (let round = 0; round < rounds; round++) {
    const timings = await inTurn(students, (student) => {
      student.emptyCaches();
      return student.test(parts);
    });
    yield { what: 'with empty caches', figures: timings.map(({ seconds }) => seconds) };
  }
}

/** Both versions warm up alike, and have one worker, so that the figures do not depend on the number of cores. */
async function* cpu(students, { parts, files }, { rounds, brief }) {
  const test = ['test', ...parts, '--jobs', '1'];
  await inTurn(students, (student) => student.cpuS(brief ? [...test, ...SHORT] : test));
  for (let round = 0; round < rounds; round++) {
    for (const student of students) student.edit(files[0]);
    const edited = await inTurn(students, (student) => student.cpuS(test));
    const fails = edited.every(({ exitCode }) => exitCode === EXIT.failed);
    yield cpuFigures(`${fails ? 'a failing' : 'any other'} part after an edit`, edited);
    yield { what: 'peak of a worker', figures: edited.map(({ workerBytes }) => workerBytes / 1e6), unit: 'MB' };
    if (!fails) continue;
    yield cpuFigures('labs explain', await inTurn(students, (student) => student.cpuS(['explain'])));
    yield cpuFigures('a failing part, unchanged', await inTurn(students, (student) => student.cpuS(test)));
  }
}

/** For drafts whose part fails the course's test of speed. */
async function* speed(students, { parts, files }) {
  for (const student of students) student.edit(files[0]);
  const test = ['test', ...parts, '--run', 'Speed', '--suite', 'course', '--seeds', '1'];
  yield cpuFigures('the test of speed', await inTurn(students, (student) => student.cpuS(test)));
  yield cpuFigures('labs explain of it', await inTurn(students, (student) => student.cpuS(['explain'])));
}

function cpuFigures(what, timings) {
  return { what: `CPU time of ${what}`, of: exitCodes(timings), figures: timings.map(({ seconds }) => seconds) };
}

async function* grade(students, { parts }) {
  const timings = await inTurn(students, (student) => student.gradeCpuS(parts));
  yield cpuFigures('labs grade', timings);
}

function exitCodes(timings) {
  return `(exit ${timings.map(({ exitCode }) => exitCode).join(' and ')})`;
}
