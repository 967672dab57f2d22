import { join } from 'node:path';
import { packagePath } from '../../src/base/package-path.ts';
import { writePatched } from '../../src/runner/submission/source-patch.ts';
import { Student } from '../edit-loop/student.mjs';
import { median } from '../median.mjs';
import { sized } from '../sized.mjs';
import { seconds, table } from './page.mjs';

/** A part of each lab, by its number of 2022, and the file that is edited before its tests. */
const PARTS = sized(
  [
    ['1', 'MapReduce', 'mapreduce.ts'],
    ['2B', 'Raft’s log', 'raft.ts'],
    ['3A', 'key/value service', 'kvraft.ts'],
    ['4B', 'sharded service', 'shardkv.ts'],
  ],
  [['2A', 'elections', 'raft.ts']],
);
const EDITS = sized(3, 1);
/** Our reference encodes only the new entries of its log. Most solutions encode all of them whenever they save. */
const SAVES_WHOLE_LOG = {
  file: 'raft/saved-state.ts',
  find: 'this.writeLog(log)',
  replace: 'JSON.stringify(log.map(({ term, command }) => [term, command])).slice(1, -1)',
};

/** @type {import('../results.mjs').Group} */
export async function typescript(_sample, labs) {
  const student = new Student(labs.clone, packagePath('reference', 'labs'), join(labs.scratch, 'student'));
  writePatched(student.folder, [SAVES_WHOLE_LOG]);
  const rows = [];
  try {
    for (const [part, title, file] of PARTS) rows.push([`${part}, ${title}`, ...(await timePart(student, part, file))]);
  } finally {
    student.leave();
  }
  return [table(['part', 'until the course’s verdict', 'until the end', 'CPU time', 'again, without an edit'], rows)];
}

/** @param {Student} student @param {string} part @param {string} file */
async function timePart(student, part, file) {
  const test = async () => {
    const timing = await student.test([part, '--course', '2022']);
    if (timing.exitCode !== 0) throw new Error(`labs test ${part} ends with ${timing.exitCode} for the reference`);
    return timing;
  };
  const times = [];
  while (times.length < EDITS) {
    student.edit(file);
    const edited = await test();
    times.push([edited.verdict.realS, edited.seconds, edited.cpuS, (await test()).seconds]);
  }
  return times[0].map((_, column) => seconds(median(times.map((each) => each[column]))));
}
