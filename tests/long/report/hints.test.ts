import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { reportedRuns } from '../../cli/labs.ts';
import { buggyReference, commitsOldTerms } from '../../scenario/search/buggy.ts';

test('a failure names the broken rule and the shortest test that shows it, as far as the course wants it', async () => {
  const args = ['test', '2C', '--seeds', '1', '--submission', buggyReference(commitsOldTerms), '--reporter', 'json'];
  const firstFailed = async (level: string) =>
    reportedRuns(await labs([...args, '--hints', level])).find(({ failure }) => failure !== null);
  const [off, rule, scenario] = await Promise.all(['off', 'rule', 'scenario'].map(firstFailed));
  expect(off).toMatchObject({ id: '2C/figure-8-commit', status: 'failed' });
  expect(off?.failure?.hint).toBeUndefined();
  expect(rule?.failure?.hint).toMatch(
    /^at [\d,.]+ ms, server \d applies index \d+, an entry from term \d+, as leader of term \d+\na leader commits by counting replicas only for entries from its current term: .*$/,
  );
  expect(scenario?.failure?.hint).toBe(
    [
      rule?.failure?.hint,
      'the shortest test that violates this property: 2C/figure-8-commit, an entry from an earlier term is not committed by counting replicas (Figure 8)',
    ].join('\n'),
  );
});

test('a level that there is not is refused', async () => {
  const { exitCode, stderr } = await labs(['test', '2A', '--hints', 'all']);
  expect(stderr).toContain("argument 'all' is invalid. Allowed choices are off, rule, scenario.");
  expect(exitCode).toBe(2);
});
