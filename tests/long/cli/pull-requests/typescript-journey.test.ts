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
  later: '2B/basic-agree',
  bug: VOTES_TWICE,
  place: 'raft/request-vote.ts',
  disguise: {},
  brokenLab: { 'kvraft.ts': 'export const x = ;' },
});
