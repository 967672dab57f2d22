import { ray } from '../../compare/systems/ray.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { drive } from './cast.ts';

export const actor: Question = {
  id: 'actor',
  question: 'An actor on W1 has counted to 2. W1 crashes. What does the next increment return?',
  system: ray,
  topology: rack,
  async play(stage) {
    const count = await drive(stage, 'countToThree', [1]);
    return count === undefined ? 'an error' : `it returns ${count}`;
  },
  answer: 'it returns 1',
  ruleOff: {
    rule: 'the owner restarts a lost actor; restoring its state is left to the application (Wang et al., Ownership)',
    bug: 'The owner goes on calling the dead actor.',
    patches: [
      {
        file: 'ray/ownership-table.ts',
        find: 'if (actor !== undefined) await this.locate(actor, worker);',
        replace: '',
      },
    ],
  },
  anomaly: 'an error',
};
