import { voteOnce } from '../../servers/properties.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { electionMemory, ROUNDS } from './election-memory.ts';

export const voteSurvivesCrash = defineRaftTest({
  name: 'raft/persistence/vote-survives-crash',
  title: 'a server that crashes after voting does not vote again in that term',
  property: voteOnce,
  servers: 3,
  isExtra: true,
  faults: ['a server crashes right after granting its vote, or when the candidate becomes leader'],
  minimum: { commits: ROUNDS, elections: ROUNDS, faults: { mute: ROUNDS, restart: ROUNDS / 2 } },
  run: ({ cluster }) => electionMemory(cluster, 'voter'),
});
