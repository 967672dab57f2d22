import { atMostOnce } from '../../compare/systems/rpc.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { recordsIn } from './records-in.ts';

export const serverRestarts: Question = {
  id: 'server-restarts',
  question:
    'The server has appended a record to its disk, and crashes before it could reply. The client asks the restarted server again. How many records are there?',
  system: atMostOnce,
  topology: rack,
  async play(stage) {
    const [server] = stage.system.servers as [SimNode];
    const [client, reader] = stage.system.clients as [SimNode, SimNode];
    stage.name({ client, server: stage.system.servers, reader });
    stage.faults.inject({ kind: 'crash-point', node: server.id, after: 'persist', skip: 0 });
    const appending = stage.request(client, { op: 'append', key: 'list', value: 'record' });
    await stage.sleep(100);
    stage.restart(server);
    await appending;
    return recordsIn(stage, reader);
  },
  answer: 'one record',
  ruleOff: {
    rule: 'the server writes to its disk which requests it has executed (lecture 2)',
    bug: 'The table of executed requests is in memory only, so the restarted server treats the duplicate as a new request.',
    patches: [
      { file: 'rpc/server.ts', find: 'this.#execute(JSON.parse(line))', replace: 'this.#apply(JSON.parse(line).call)' },
    ],
  },
  anomaly: '2 records',
};
