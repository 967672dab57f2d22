import { slowServer } from '../../compare/systems/rpc.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { recordsIn } from './records-in.ts';

export const whileItRuns: Question = {
  id: 'while-it-runs',
  question:
    'The handler of an append takes a second. The client times out, and retries while the server has no result yet. How many records are there in the end?',
  system: slowServer,
  topology: rack,
  async play(stage) {
    const [client, reader] = stage.system.clients as [SimNode, SimNode];
    stage.name({ client, server: stage.system.servers, reader });
    await stage.request(client, { op: 'append', key: 'list', value: 'record' });
    return recordsIn(stage, reader);
  },
  answer: 'one record',
  ruleOff: {
    rule: 'a request that is being executed is marked as pending, and its duplicates wait (lecture 2)',
    bug: 'The server checks only for requests that already have a result.',
    patches: [{ file: 'rpc/server.ts', find: 'this.#running.get(name) ?? ', replace: '' }],
  },
  anomaly: '4 records',
};
