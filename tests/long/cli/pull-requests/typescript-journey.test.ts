import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { packagePath } from '../../../../src/base/package-path.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { journey } from '../../../pull-requests/journey.ts';
import { VOTES_TWICE, withRaft } from '../../../pull-requests/repository.ts';

journey({
  async create() {
    const folder = folderWith({});
    await labs(['init', folder]);
    return withRaft(folder);
  },
  required: '2A/two-candidates',
  name: '2A/two-candidates',
  later: '2B/basic-agree',
  bug: VOTES_TWICE,
  place: 'raft/request-vote.ts',
  disguise: {},
  brokenLab: { 'kvraft.ts': 'export const x = ;' },
  hasAllCases: true,
});

it('a push to a pull request starts one job, which may only read, and cancels the outdated one', () => {
  const workflow = parse(readFileSync(packagePath('templates', 'workspace', '.github/workflows/labs.yml'), 'utf8'));
  expect(workflow.on).toEqual({
    push: { branches: ['main', 'master'] },
    pull_request: { types: ['opened', 'synchronize', 'reopened', 'edited'] },
    merge_group: null,
  });
  expect(workflow.jobs.labs.steps[0].with).toMatchObject({ submodules: 'recursive', 'fetch-depth': 0 });
  expect(workflow.permissions).toEqual({ contents: 'read' });
  expect(workflow.concurrency).toEqual({
    group: expect.stringContaining('github.event.pull_request.number'),
    'cancel-in-progress': true,
  });
});
