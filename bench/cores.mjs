// cores [FOLDER…] [--rounds N] computes the time of `labs test` after an edit on four and eight cores, on Linux. Folders are those of the
// benchmark `bugs`. It records each piece of work with two jobs. As a check, it also computes the time on two cores, and measures that.
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { LabsError } from '../src/base/errors.ts';
import { packagePath } from '../src/base/package-path.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { WORKER_START_MS } from '../src/round/test-round.ts';
import { userPath } from './bugs/chosen-clone.mjs';
import { readSubjects } from './bugs/read-subjects.mjs';
import { writeReferenceSubjects } from './bugs/reference-subjects.mjs';
import { computeTime } from './cores/compute-time.mjs';
import { Student } from './edit-loop/student.mjs';
import { median } from './median.mjs';
import { sized } from './sized.mjs';

const JOBS = [2, 4, 8];
const RECORDER = packagePath('bench', 'cores', 'record.mjs');

const seconds = (ms) => `${(ms / 1_000).toFixed(1)} s`;

export async function run(words) {
  const options = { rounds: { type: 'string', default: sized('3', '1') } };
  const { values, positionals } = parseArgs({ args: words, options, allowPositionals: true });
  const rounds = Number(values.rounds);
  if (!(rounds >= 1))
    throw new LabsError('bad-option', `--rounds expects a number above 0, but got '${values.rounds}'`);
  const scratch = temporaryFolder('labs-');
  const folders =
    positionals.length > 0 ? positionals.map(userPath) : [join(writeReferenceSubjects(scratch), 'solution')];
  for (const subject of readSubjects(folders)) {
    const student = new Student(resolve(packagePath()), subject.folder, join(scratch, 'student'));
    const { recordings, measuredMs } = await measure(student, subject, { rounds, path: join(scratch, 'pieces.json') });
    student.leave();
    console.log(`${subject.name} ${subject.parts.join(' ')}, measured on 2 cores: ${seconds(median(measuredMs))}`);
    for (const jobs of JOBS) {
      const times = recordings.map((each) => computeTime(each, { jobs, workers: workersFor(each, jobs) }));
      const [verdict, end] = ['verdictMs', 'endMs'].map((name) => seconds(median(times.map((each) => each[name]))));
      console.log(`  computed for ${jobs} cores: ${end}, and ${verdict} until the course's tests have ended`);
    }
  }
}

/** The recorded commands are others than the timed ones. */
async function measure(student, { name, parts, files }, { rounds, path }) {
  const afterEdit = async (recording) => {
    student.edit(files[0]);
    const timing = await student.test([...parts, '--jobs', '2'], undefined, recording);
    if (timing.exitCode !== 0) throw new LabsError('bad-subject', `'${name}' fails, so its command ends early`);
    return 1_000 * timing.seconds;
  };
  await afterEdit();
  const recordings = [];
  const measuredMs = [];
  for (let round = 0; round < rounds; round++) {
    await afterEdit({ nodeOptions: ['--import', RECORDER], env: { LABS_BENCH_PIECES: path } });
    recordings.push(JSON.parse(readFileSync(path, 'utf8')));
    measuredMs.push(await afterEdit());
  }
  return { recordings, measuredMs };
}

/** The workers that earlier edits have left: as many as our tests repay (`worker-count.ts`), and at least the two of the recording. */
function workersFor({ pieces }, jobs) {
  const ours = pieces.filter(({ kind, isOriginal }) => kind === 'run' && !isOriginal);
  const workMs = ours.reduce((sum, { startMs, endMs }) => sum + endMs - startMs, 0);
  return Math.min(jobs, Math.max(2, Math.ceil(workMs / WORKER_START_MS.go)));
}
