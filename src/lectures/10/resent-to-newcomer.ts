import { chain } from '../../compare/systems/chain.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { castOf, lose, RECONFIGURED_MS } from './cast.ts';

export const resentToNewcomer: Question = {
  id: 'resent-to-newcomer',
  question:
    'C1 puts x = 1 and gets no answer. C2 puts x = 2. A new server joins the chain, and all others crash. Only now does C1’s retry arrive. What is x?',
  system: chain,
  topology: rack,
  async play(stage) {
    const { head, middle, tail: newcomer, one, two } = castOf(stage);
    stage.crash(newcomer);
    await stage.sleep(RECONFIGURED_MS);
    stage.name({ tail: middle, newcomer });
    lose(stage, middle, [one]);
    const first = stage.write(one, 'x', '1');
    await stage.sleep(1);
    lose(stage, one, [head, newcomer]);
    await stage.write(two, 'x', '2');
    stage.begin();
    stage.restart(newcomer);
    await stage.sleep(RECONFIGURED_MS);
    stage.crash(head, middle);
    await stage.sleep(RECONFIGURED_MS);
    lose(stage, one, [newcomer], false);
    await first;
    return `x = ${(await stage.read(two, 'x')).x}`;
  },
  answer: 'x = 2',
  ruleOff: {
    rule: 'a new server gets a complete copy, which says which updates were executed (lecture 10, extend the chain)',
    bug: 'The copy has only keys and values.',
    patches: [{ file: 'chain/memory.ts', find: 'sessions: [...this.#sessions],', replace: 'sessions: [],' }],
  },
  anomaly: 'x = 1',
};
