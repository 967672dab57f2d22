import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { begin, change, programmers, takeOver } from './programmers.ts';

export const oldState: Question = {
  id: 'old-state',
  question: 'User C has seen A’s change to login.c. Can a SUNDR server show C the state before that change, unnoticed?',
  system: programmers,
  topology: threeRegions,
  async play(stage) {
    const people = await begin(stage);
    await change(people);
    stage.begin();
    await people.C.reads('login.c');
    await takeOver(stage, 'old-state');
    const found = await people.C.reads('login.c');
    return found === 'C refuses: the last operation of C is missing'
      ? `no, ${found}`
      : `yes: C reads a login.c with ${found}`;
  },
  answer: 'no, C refuses: the last operation of C is missing',
  ruleOff: 'J02',
  anomaly: 'yes: C reads a login.c with no passwords',
};
