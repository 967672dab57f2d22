import { join } from 'node:path';
import * as z from 'zod';
import { LabsError } from '../../src/base/errors.ts';
import { readSettings, readSubjects } from '../bugs/read-subjects.mjs';
import { writeReferenceSubjects } from '../bugs/reference-subjects.mjs';

/** @typedef {{ subjects: import('../bugs/read-subjects.mjs').Subject[], description: string }} Sample */

const Choice = z.strictObject({ rule: z.string().min(1), seen: z.boolean() });
const HINT = 'write { "rule": "How the solutions were chosen.", "seen": true }';
const SEEN = '**This code was seen during the development of `labs`**, so other code may give worse figures.';
const UNSEEN = 'This code was not seen during the development of `labs`.';

/**
 * @param {string} folder
 * @returns {Sample}
 * @throws LabsError unless the page can say where all the code comes from.
 */
export function readSample(folder) {
  const subjects = readSubjects([folder]);
  const unnamed = subjects.find(({ source }) => source === undefined);
  if (unnamed !== undefined) {
    throw new LabsError('bad-subject', `the bench.json of '${unnamed.name}' has no source`, {
      hint: 'add "source": "owner/repository@commit"',
    });
  }
  return sampleOf(subjects, readSettings(join(folder, 'sample.json'), Choice, HINT));
}

/** @param {string} scratch @returns {Sample} */
export function referenceSample(scratch) {
  const choice = { rule: 'The reference solution.', seen: true };
  return sampleOf(readSubjects([writeReferenceSubjects(scratch)]), choice);
}

function sampleOf(all, { rule, seen }) {
  const subjects = all.filter(({ fixed }) => fixed === undefined);
  if (subjects.length === 0) {
    throw new LabsError('bad-subject', 'the sample has only fix pairs', { hint: 'add at least one finished solution' });
  }
  return { subjects, description: `${rule}\n${seen ? SEEN : UNSEEN}` };
}
