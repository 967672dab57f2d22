import { join } from 'node:path';
import { expect, it } from 'vitest';
import { commit, judged, requiring, VOTES_TWICE, withRaft } from '../../../pull-requests/repository.ts';

const FAILING = '2A/two-candidates';

it('a clean change passes, and a regression stays red although its config names other tests and other code', async () => {
  const cwd = commit(withRaft(), requiring([FAILING]));
  withRaft(join(cwd, 'good'));
  expect(await judged(cwd, {})).toMatchObject({ exitCode: 0, ages: {}, weakened: [] });
  const job = await judged(cwd, { ...VOTES_TWICE, ...requiring(['2A/initial-election'], { submission: 'good' }) });
  expect(job).toMatchObject({ exitCode: 1, ages: { [FAILING]: 'new' }, weakened: [`${FAILING}: no longer required`] });
  expect(job.summary).toContain('Newly failing');
});
