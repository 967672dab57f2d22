import { zooKeeper } from '../../compare/systems/zookeeper.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { dataOf, placesOf } from './ensemble.ts';

export const deposed: Question = {
  id: 'deposed',
  question:
    'The coordinator was cut off for longer than its session. Another one is elected. The old one is back, believes that it still leads, and changes the state. Does it succeed?',
  system: zooKeeper,
  topology: datacenter,
  async play(stage) {
    const [, near, far] = await placesOf(stage);
    const [[old], [successor]] = [near.clients, far.clients];
    await stage.call(old, 'create', '/state', 'unchanged');
    await stage.call(old, 'elect', '/coordinator', 'the old one');
    stage.name({ old, new: successor });
    stage.begin();
    stage.cutOff(old);
    await stage.call(successor, 'elect', '/coordinator', 'the new one');
    stage.heal();
    await stage.call(old, 'setData', '/state', 'changed by the old one');
    await stage.call(successor, 'sync');
    const found = await dataOf(stage, successor, '/state');
    return found === 'unchanged' ? `no: the state is ${found}` : `yes: the state is ${found}`;
  },
  answer: 'no: the state is unchanged',
  ruleOff: {
    rule: 'when a session times out, its ephemeral znodes are deleted and its requests rejected, atomically (lecture 9)',
    bug: 'A session that has timed out loses its znodes, but may go on writing.',
    patches: [
      { file: 'zookeeper/replicated-state.ts', find: 'this.sessions.delete(transaction.session);', replace: '' },
    ],
  },
  anomaly: 'yes: the state is changed by the old one',
};
