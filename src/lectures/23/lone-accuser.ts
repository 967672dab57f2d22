import { pbft } from '../../compare/systems/pbft.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { castOf, inspect } from './cast.ts';

export const loneAccuser: Question = {
  id: 'lone-accuser',
  question: 'The primary is honest. R3 is Byzantine, and asks for a view change. Do the others follow?',
  system: pbft,
  topology: rack,
  async play(stage) {
    const { R1, last } = castOf(stage);
    await stage.call(last, 'accuse');
    await stage.sleep(10);
    const { view } = await inspect(stage, R1);
    return view === 0 ? 'no: they stay in view 0' : 'yes: one liar can depose a primary';
  },
  answer: 'no: they stay in view 0',
  ruleOff: {
    rule: 'a replica joins a view change only when f + 1 others ask for it (PBFT, section 4.5.2)',
    bug: 'A replica joins any view change.',
    patches: [{ file: 'pbft/replica.ts', find: 'later.length > this.#group.f', replace: 'later.length > 0' }],
  },
  anomaly: 'yes: one liar can depose a primary',
};
