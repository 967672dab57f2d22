import { expect, test } from 'vitest';
import { buggyReference } from '../scenario/search/buggy.ts';
import { labs } from './in-process.ts';
import { reportedRuns } from './labs.ts';

test('servers that adopt a later term, and elect nobody, are not said to ignore that term', async () => {
  const cwd = buggyReference({ file: 'raft/roles.ts', from: '  server.votedFor = null;\n', to: '' });
  const run = await labs(['test', 'raft/election/later-term', '--seeds', '1', '--reporter', 'json'], { cwd });
  expect(reportedRuns(run).map(({ failure }) => failure?.message)).toEqual(['no leader was elected']);
});
