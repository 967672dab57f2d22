import { expect, it } from 'vitest';
import { keptUpload, migratedGrades, migratedRecord } from '../../../../src/class/record/migration.ts';

const ENTRY = { id: 'ann', digest: 'code', problem: null, isMissing: false, submittedAtMs: null };

it.each([
  ['had no roster', {}, { isListed: false, isFromPossibleDownload: true }],
  ['had a roster', { submittedAtMs: 5 }, { isListed: true }],
  ['could not be read', { problem: 'damaged' }, { problem: null, question: 'damaged' }],
  ['was missing', { problem: 'nothing', isMissing: true }, { problem: 'nothing' }],
  ['replaced another', { isListed: true, replacedAtMs: 7 }, { replaced: [{ digest: '', times: [7] }] }],
])('an old submission that %s gets today’s form', (_, facts, expected) => {
  expect(migratedRecord({ type: 'class', entries: [{ ...ENTRY, ...facts }] })).toMatchObject({ entries: [expected] });
});

it('the staff review the 0 points that release 0.1.0 gave for an unreadable submission', () => {
  const grade = { status: 'graded', digest: '', problem: 'damaged' };
  expect(migratedGrades({ submissions: [grade] })).toMatchObject({ submissions: [{ question: 'damaged' }] });
});

it.each([[null], [[]], [{ submissions: 3 }], [{ submissions: [null] }]])('malformed grades stay: %j', (grades) => {
  expect(migratedGrades(structuredClone(grades))).toEqual(grades);
});

const FORMS = { own: { digest: 'own' }, whole: { digest: 'whole' }, graded: { digest: 'graded' } };

it.each([
  ['nothing', [], 'own', false],
  ['other code', [{ digest: 'other' }], 'own', false],
  ['the platform’s files, too', [{ digest: 'whole', changedFiles: [] }], 'whole', false],
  ['only the graded files', [{ digest: 'whole' }, { digest: 'graded' }], 'graded', true],
  ['a whole upload with just these files', [{ digest: 'graded', changedFiles: [] }], 'own', false],
])('an upload keeps its digest in a run that has %s', (_, before, digest, isPartial) => {
  const { kept, partial } = keptUpload(FORMS, before);
  expect([kept.digest, partial !== undefined]).toEqual([digest, isPartial]);
});
