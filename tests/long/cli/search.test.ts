import { expect, test } from 'vitest';
import { STEP_RULES } from '../../../src/testkit/raft/step-rules/statements.ts';
import { labs } from '../../cli/in-process.ts';
import { buggyReference, commitsOldTerms, votesTwice } from '../../scenario/search/buggy.ts';

const alwaysTruncates = {
  file: 'raft/append-entries.ts',
  from: 'if (firstNew === -1) return false;',
  to: 'if (firstNew === -1) {\n    removeConflicting(log, prevLogIndex + entries.length + 1);\n    return true;\n  }',
};

async function runsOf(folder, ...args) {
  const { stdout, exitCode } = await labs([...args, '--course', '2026', '--submission', folder, '--reporter', 'json']);
  const { parts, summary } = JSON.parse(stdout);
  return { runs: parts.flatMap(({ tests }) => tests), summary, exitCode };
}

test('with more seeds, a part that passes ends with a search, which has no points', async () => {
  const { runs, summary, exitCode } = await runsOf(buggyReference(), 'test', '3A', '--seeds', '2', '--jobs', '1');
  const search = runs.filter(({ id }) => id === '3A/search');
  expect(runs.at(-1)).toMatchObject({ id: '3A/search', suite: 'extra', status: 'passed', points: 0 });
  expect(search.length).toBeGreaterThan(3);
  expect(summary.verdicts.extra.tests).toBe(
    new Set(runs.flatMap(({ id, suite }) => (suite === 'extra' ? [id] : []))).size,
  );
  expect(exitCode).toBe(0);
});

test('a part in which no test passes is not searched, nor one that has failed with --bail', async () => {
  const neverLeads = { file: 'raft/request-vote.ts', from: votesTwice.from, to: 'return false;' };
  for (const [bug, ...more] of [[neverLeads], [votesTwice, '--bail']]) {
    const args = ['test', '3A', '--seeds', '2', '--jobs', '2', '--hints', 'off', ...more];
    const { runs, exitCode } = await runsOf(buggyReference(bug), ...args);
    expect(runs.filter(({ id }) => id === '3A/search')).toEqual([]);
    expect(exitCode).toBe(1);
  }
});

test('a search goes on after failures, and reports only a new cause, with a replay line, whatever the number of jobs', async () => {
  const folder = buggyReference(alwaysTruncates, commitsOldTerms);
  const search = async (jobs: string) => {
    const { runs, exitCode } = await runsOf(folder, 'test', '3B', '--search', '--jobs', jobs, '--no-cache');
    expect(exitCode).toBe(1);
    const counted = runs.flatMap(({ id, failure }) => (id === '3B/search' ? [] : failure?.rootCause?.rule));
    expect(counted).toContain(STEP_RULES['raft.leader-completeness/truncate-on-conflict']);
    return runs.filter(({ id }) => id === '3B/search');
  };
  const runs = await search('2');
  const finds = runs.filter(({ failure }) => failure !== null);
  expect(finds.map(({ failure }) => failure.rootCause.rule)).toEqual([STEP_RULES['raft.leader-completeness/own-term']]);
  expect((await search('1')).map(({ digest }) => digest)).toEqual(runs.map(({ digest }) => digest));
  const find = finds.find(({ strategy }) => strategy?.startsWith('without.'));
  const { runs: again } = await runsOf(folder, 'replay', find.failure.replay.split(' ')[2]);
  expect(again).toMatchObject([{ digest: find.digest, failure: { message: find.failure.message } }]);
});
