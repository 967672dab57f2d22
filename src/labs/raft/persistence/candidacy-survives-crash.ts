import { voteOnce } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { electionMemory, ROUNDS } from './election-memory.ts';

export const candidacySurvivesCrash = defineRaftTest({
  name: 'raft/persistence/candidacy-survives-crash',
  title: 'a candidate’s vote for itself survives a crash',
  property: voteOnce,
  servers: 3,
  isExtra: true,
  faults: ['a leader crashes as soon as it is elected'],
  minimum: { commits: ROUNDS, elections: ROUNDS, crashes: ROUNDS, faults: { mute: ROUNDS } },
  run: ({ cluster }) => electionMemory(cluster, 'winner'),
});
