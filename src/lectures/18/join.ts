import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { begin, change, programmers, takeOver } from './programmers.ts';

export const join: Question = {
  id: 'join',
  question:
    'A SUNDR server has forked user C: it has hidden A’s and B’s changes, and C has kept working. Can the server show C the changes now, and cover up the fork?',
  system: programmers,
  topology: threeRegions,
  async play(stage) {
    const people = await begin(stage);
    await takeOver(stage, 'fork');
    await change(people);
    await people.C.reads('login.c', 'net.c');
    await takeOver(stage, 'join');
    const found = await people.C.reads('login.c', 'net.c');
    return found === 'C refuses: neither of A2 B1 C1 and A1 B1 C2 follows the other'
      ? `no, ${found}`
      : `yes: C gets ${found}, and notices nothing`;
  },
  answer: 'no, C refuses: neither of A2 B1 C1 and A1 B1 C2 follows the other',
  ruleOff: 'J03',
  anomaly: 'yes: C gets passwords and remote login, and notices nothing',
};
