import { chain } from '../../compare/systems/chain.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { beginWrite, castOf, lose, RECONFIGURED_MS } from './cast.ts';

export const middleCrashes: Question = {
  id: 'middle-crashes',
  question:
    'The head has sent an update to the next server, which crashes before it could pass the update on. Does the tail ever get it?',
  system: chain,
  topology: rack,
  async play(stage) {
    const { middle, tail, one, two } = castOf(stage);
    lose(stage, middle, [tail]);
    beginWrite(stage, one, 'x', '1');
    await stage.sleep(1);
    stage.crash(middle);
    await stage.sleep(2 * RECONFIGURED_MS);
    return (await stage.read(two, 'x')).x === '1' ? 'yes: the tail gets it' : 'no: the tail waits for it forever';
  },
  answer: 'yes: the tail gets it',
  ruleOff: 'N04',
  anomaly: 'no: the tail waits for it forever',
};
