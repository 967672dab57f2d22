import { zooKeeper } from '../../compare/systems/zookeeper.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { placesOf } from './ensemble.ts';

export const readyLast: Question = {
  id: 'ready-last',
  question:
    'A client changes f1 and then creates “ready”, without waiting in between. The first message is late. Can somebody see “ready”, and the old f1?',
  system: zooKeeper,
  topology: datacenter,
  async play(stage) {
    const [, follower] = await placesOf(stage);
    const { server } = follower;
    const [writer, reader] = follower.clients;
    await stage.call(writer, 'create', '/f1', 'old');
    stage.name({ writer, reader });
    stage.begin();
    stage.delay(writer, server, 30);
    const first = stage.call(writer, 'setData', '/f1', 'new');
    await stage.sleep(1);
    stage.delay(writer, server, 0.2);
    const second = stage.call(writer, 'create', '/ready', '');
    while (!(await stage.call(reader, 'exists', '/ready'))) await stage.sleep(1);
    const f1 = await stage.call<{ data: string }>(reader, 'getData', '/f1');
    await Promise.all([first, second]);
    const found = `“ready”, and the ${f1?.data} f1`;
    return found === '“ready”, and the new f1' ? `no: a reader sees ${found}` : `yes: a reader sees ${found}`;
  },
  answer: 'no: a reader sees “ready”, and the new f1',
  ruleOff: {
    rule: 'the client library numbers its calls, and they are executed in that order (lecture 9)',
    bug: 'Calls are executed as they arrive.',
    patches: [
      {
        file: 'zookeeper/connection.ts',
        find: 'const number = this.#resent[0] ?? this.#next;',
        replace: 'const number = [...this.#early.keys()][0] ?? 0;',
      },
      { file: 'zookeeper/prepare.ts', find: 'known.lastWrite !== after', replace: 'known.lastWrite < 0' },
    ],
  },
  anomaly: 'yes: a reader sees “ready”, and the old f1',
};
