import { join } from 'node:path';
import { EXIT, LabsError } from '../../src/base/errors.ts';
import { groupBy } from '../../src/base/group-by.ts';
import { courseGoTests } from '../course-go-test.mjs';
import { Student } from '../edit-loop/student.mjs';
import { fileOf, warmUp } from '../edit-loop/verdict-measures.mjs';
import { agreements, BUILD_ONLY, verdictsOf } from '../go-test.mjs';
import { median } from '../median.mjs';
import { LABS, timeCommand } from '../time-command.mjs';
import { megabytes, seconds, share, table } from './page.mjs';

/** @typedef {import('../bugs/read-subjects.mjs').Subject} Subject */

const TITLES = {
  native: '`go test`',
  simulated: '`labs go test`',
  verdict: '`labs test`, until the course’s verdict',
  edited: '`labs test`, until its end',
  unchanged: '`labs test` again, without an edit',
};

/** @type {import('../results.mjs').Group} */
export async function speed(solutions, labs) {
  const all = [];
  for (const subject of solutions.subjects) {
    const student = new Student(labs.clone, subject.folder, join(labs.scratch, 'student'));
    try {
      for (const part of subject.parts) all.push({ part, ...(await timePart(student, subject, part)) });
    } finally {
      student.leave();
    }
  }
  const times = [...groupBy(all, ({ part }) => part)].map(([part, some]) => {
    const middle = (key, time) => seconds(median(some.map((each) => each[key][time])));
    const rows = Object.entries(TITLES).map(([key, title]) => [title, middle(key, 'realS'), middle(key, 'cpuS')]);
    return table([`${part}, median of ${some.length} solutions`, 'real time', 'CPU time'], rows);
  });
  const verdicts = all.flatMap(({ native, simulated }) => agreements(native, simulated));
  const figures = [
    ['Tests on which `labs go test` agrees with `go test`', share(verdicts, Boolean)],
    [
      'Memory of the largest worker of `labs test`',
      megabytes(Math.max(...all.map(({ edited }) => edited.workerBytes))),
    ],
  ];
  return [...times, table(['figure', 'value'], figures), solutions.description];
}

/** @param {Student} student @param {Subject} subject @param {string} part */
async function timePart(student, subject, part) {
  const [{ goTest, native, cwd }, ...others] = courseGoTests(student.folder, [part]);
  if (others.length > 0) {
    throw new LabsError('bad-subject', `cannot time ${part} of '${subject.name}' against go test`, {
      hint: 'choose parts that have one Go package each',
    });
  }
  const edit = () => student.edit(fileOf(student, subject, part));
  // A command that has tested nothing would look fast.
  const noVerdict = (key, said) =>
    new LabsError('bad-subject', `${TITLES[key]} has no verdict on ${part} of '${subject.name}': ${said}`, {
      hint: 'the solution must compile, and its modules must be there: run `go mod download` in it',
    });
  const options = { cwd, env: { LABS_NO_CACHE: undefined, CI: undefined } };
  const timings = {};
  for (const [key, words] of Object.entries({ native, simulated: [...LABS, ...goTest] })) {
    // A student has compiled the libraries before the first edit.
    await timeCommand([...words, ...BUILD_ONLY], options);
    edit();
    timings[key] = await timeCommand(words, options);
    if (verdictsOf(timings[key]).size === 0) throw noVerdict(key, timings[key].stderr || timings[key].lines.at(-1));
  }
  await warmUp(student, part);
  edit();
  for (const key of ['edited', 'unchanged']) {
    const timing = await student.test([part]);
    if (timing.exitCode === EXIT.failed) {
      throw new LabsError('bad-subject', `${part} of '${subject.name}' fails labs test, so its run ends early`, {
        hint: 'choose a solution that passes',
      });
    }
    if (timing.exitCode !== 0) throw noVerdict(key, `exit code ${timing.exitCode}`);
    timings[key] = { ...timing, realS: timing.seconds };
  }
  timings.verdict = timings.edited.verdict;
  if (timings.verdict === undefined) throw noVerdict('verdict', 'the course’s tests have not run');
  for (const [key, { realS, cpuS }] of Object.entries(timings))
    console.log(`${subject.name} ${part}, ${TITLES[key]}: ${seconds(realS)}, ${seconds(cpuS)} of CPU time`);
  return timings;
}
