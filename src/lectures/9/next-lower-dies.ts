import { zooKeeper } from '../../compare/systems/zookeeper.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { placesOf } from './ensemble.ts';

export const nextLowerDies: Question = {
  id: 'next-lower-dies',
  question:
    'C0 has the lock with lock-0. C1 waits with lock-1, and C2 watches lock-1. C1 dies, so the watch fires. Does C2 get the lock?',
  system: zooKeeper,
  topology: datacenter,
  async play(stage) {
    const [, follower] = await placesOf(stage);
    const [c0, c1, c2] = follower.clients;
    await stage.call(c0, 'create', '/locks', '');
    let holders = 0;
    for (const client of [c0, c1, c2]) {
      void stage.call<string>(client, 'lock', '/locks').then((path) => void (holders += Number(path !== undefined)));
      await stage.sleep(5);
    }
    stage.name({ C0: c0, C1: c1, C2: c2 });
    stage.begin();
    stage.crash(c1);
    await stage.sleep(12_000);
    const found = `${holders} ${holders === 1 ? 'client has' : 'clients have'} the lock`;
    return found === '1 client has the lock' ? 'no: only C0 has the lock' : `yes: ${found}`;
  },
  answer: 'no: only C0 has the lock',
  ruleOff: {
    rule: 'after the watch fires, check again whether a lower number exists (lecture 9, goto 2)',
    bug: 'A client assumes that it has the lock when its watch fires.',
    patches: [
      {
        file: 'zookeeper/recipes.ts',
        find: 'exists(before, watcher));\n    if (await now) await change;',
        replace: 'exists(before, watcher));\n    if (await now) await change;\n    return own;',
      },
    ],
  },
  anomaly: 'yes: 2 clients have the lock',
};
