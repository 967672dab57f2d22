import { pbft } from '../../compare/systems/pbft.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { tellTwoStories } from './cast.ts';

export const twoStories: Question = {
  id: 'two-stories',
  question:
    'The primary tells R1 and R2 that sequence number 1 is a write, and R3 that it is empty. What if backups did as they are told, as in Raft?',
  whatIf: true,
  system: pbft,
  topology: rack,
  play: tellTwoStories,
  answer: 'only one story is executed',
  ruleOff: {
    rule: 'backups compare what they were told: a request needs 2f matching prepares (PBFT, section 4.2)',
    bug: 'A replica executes a request as soon as it has the pre-prepare.',
    patches: [
      { file: 'pbft/replica.ts', find: 'commits.length < this.#group.quorum || ', replace: '' },
      { file: 'pbft/replica.ts', find: 'if (prepares.length < this.#group.quorum - 1) return;', replace: '' },
    ],
  },
  anomaly: 'honest replicas execute different things as number 1',
};
