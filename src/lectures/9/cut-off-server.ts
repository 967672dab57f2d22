import { zooKeeper } from '../../compare/systems/zookeeper.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { placesOf } from './ensemble.ts';

export const cutOffServer: Question = {
  id: 'cut-off-server',
  question:
    'The server of a client is cut off from the other servers, but not from the client. Does the client’s write succeed?',
  system: zooKeeper,
  topology: datacenter,
  async play(stage) {
    const [leader, follower, other] = await placesOf(stage);
    const [client] = follower.clients;
    stage.name({ client });
    stage.begin();
    const others = [leader.server.id, other.server.id];
    stage.faults.inject({ kind: 'partition', groups: [[follower.server.id], others] });
    const written = stage.call(client, 'create', '/x', '').then(() => 'yes, at another server');
    return Promise.race([written, stage.sleep(5_000).then(() => 'no, it waits forever')]);
  },
  answer: 'yes, at another server',
  ruleOff: {
    rule: 'a server that has lost its leader disconnects its clients (paper, section 4.4)',
    bug: 'A server keeps its clients, whatever happens.',
    patches: [
      {
        file: 'zookeeper/server.ts',
        find: 'if (this.#leaderPosition() === undefined) this.#letClientsGo();\n    else if',
        replace: 'if',
      },
    ],
  },
  anomaly: 'no, it waits forever',
};
