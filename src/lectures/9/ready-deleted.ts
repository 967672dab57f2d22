import { zooKeeper } from '../../compare/systems/zookeeper.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { placesOf } from './ensemble.ts';

export const readyDeleted: Question = {
  id: 'ready-deleted',
  question:
    'A client sees “ready”, sets a watch on it, and reads f1. Then the writer deletes “ready”, changes f1 and f2, and creates “ready” again. The client goes on with f2. Does it end up with a mixture?',
  system: zooKeeper,
  topology: datacenter,
  async play(stage) {
    const [leader, follower] = await placesOf(stage);
    const [[coordinator], [reader]] = [leader.clients, follower.clients];
    for (const file of ['f1', 'f2', 'ready']) await stage.call(coordinator, 'create', `/${file}`, 'old');
    await stage.call(reader, 'sync');
    stage.name({ writer: coordinator, client: reader });
    stage.begin();
    stage.delay(reader, follower.server, 5);
    const reading = stage.call<Record<string, string>>(reader, 'readConfiguration', '', ['f1', 'f2']);
    // The reader has f1, and its request for f2 is on its way.
    await stage.sleep(11);
    await stage.call(coordinator, 'writeConfiguration', '', { f1: 'new', f2: 'new' });
    const { f1, f2 } = (await reading) ?? {};
    const found = `f1 ${f1}, f2 ${f2}`;
    return found === 'f1 new, f2 new' ? `no: it has ${found}` : `yes: it has ${found}`;
  },
  answer: 'no: it has f1 new, f2 new',
  ruleOff: {
    rule: 'a watch notification arrives before any value written after the change (lecture 9)',
    bug: 'Notifications are sent separately, and replies do not wait for them.',
    patches: [
      { file: 'zookeeper/connection.ts', find: 'events: this.#events }', replace: 'events: 0 * this.#events }' },
      {
        file: 'zookeeper/connection.ts',
        find: 'void this.#send({ connection: this.number, number: this.#events, event });',
        replace:
          'const number = this.#events; setTimeout(() => void this.#send({ connection: this.number, number, event }), 50);',
      },
    ],
  },
  anomaly: 'yes: it has f1 old, f2 new',
};
