import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { autograderSettings } from '../../../../src/class/autograders/autograder-settings.ts';
import { cases, expectAgreement, saved } from '../../../autograder-agreement.ts';
import { checkProperty } from '../../../property.ts';

const POINTS = { points: 3, optional: ['2B/backup'], tests: { '2B/rejoin': 3, '2B/backup': 1, '2B/basic-agree': 0 } };
const OURS = cases(['2A', '2B', '4B'], { '.course': '2022', '.parts': { '2B': POINTS } });

checkProperty(
  'an autograder with our tests plans the runs and points of labs grade, or the export says why not',
  fc.property(OURS, expectAgreement),
  60,
);

it('the export says that the autograder needs fewer passing runs', () => {
  const path = saved('staff.json', {
    version: 1,
    grade: { seeds: [1, 2], heldOutSeeds: 2, rule: { kind: 'k-of-n', k: 3 } },
  });
  expect(autograderSettings([], { path }).warnings).toContain(
    'grade.rule asks for 3 passing runs, but the autograder makes only 2, and requires them all',
  );
});
