import { known } from '../../base/assert.ts';
import { zooKeeper } from '../../compare/systems/zookeeper.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';

export const herd: Question = {
  id: 'herd',
  question:
    'Nine clients want a lock, and each has created a sequential znode, as in “locks without herd effect”. The first one releases the lock. How many of the others get a message?',
  system: zooKeeper,
  topology: datacenter,
  async play(stage) {
    const { system, world } = stage;
    await stage.call(known(system.clients[0], 'client'), 'create', '/locks', '');
    await stage.sleep(5);
    const held: [SimNode, string][] = [];
    for (const client of system.clients) {
      void stage.call<string>(client, 'lock', '/locks').then((path) => held.push([client, path as string]));
      await stage.sleep(5);
    }
    let events = 0;
    world.observers.add({ onSend: ({ method }) => void (events += Number(method === 'Event')) });
    const [holder, path] = known(held[0], 'client that holds the lock');
    stage.name({
      holder,
      ZooKeeper: system.servers,
      next: system.clients.slice(1, 2),
      'seven others': system.clients.slice(2),
    });
    stage.begin();
    await stage.call(holder, 'delete', path);
    await stage.sleep(5);
    return `${events} of ${system.clients.length - 1} waiting clients`;
  },
  answer: '1 of 8 waiting clients',
  ruleOff: {
    rule: 'each client watches only the next lower sequence number (lecture 9, locks without herd effect)',
    bug: 'Every client watches the lock’s holder.',
    patches: [
      {
        file: 'zookeeper/recipes.ts',
        find: '.filter((path) => path < own).at(-1)',
        replace: '.filter((path) => path < own).at(0)',
      },
    ],
  },
  anomaly: '8 of 8 waiting clients',
};
