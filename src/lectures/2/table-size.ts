import { atMostOnce } from '../../compare/systems/rpc.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';

export const tableSize: Question = {
  id: 'table-size',
  question: 'A client has made a hundred requests. How many results does the server keep in case a duplicate arrives?',
  system: atMostOnce,
  topology: rack,
  async play(stage) {
    const [server] = stage.system.servers as [SimNode];
    const [client] = stage.system.clients as [SimNode];
    stage.name({ client, server });
    for (let i = 0; i < 100; i++) await stage.write(client, 'x', String(i));
    const kept = await stage.call(server, 'remembered');
    stage.note(`results in the server’s table: ${kept}`);
    return `it keeps ${kept} of the 100 results`;
  },
  answer: 'it keeps 1 of the 100 results',
  ruleOff: {
    rule: 'with every request, the client reports the number up to which it has seen all replies (lecture 2)',
    bug: 'The server never forgets a result.',
    patches: [{ file: 'rpc/server.ts', find: 'this.#replies.forget(xid.client, seen);', replace: '' }],
  },
  anomaly: 'it keeps 100 of the 100 results',
};
