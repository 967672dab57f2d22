import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { KEY, nameReplicas, replicasOf } from './memory.ts';

export const oldPrimary: Question = {
  id: 'old-primary',
  question:
    'A FaRM client and a primary are cut off together. The others choose a new primary, and write a new value. One-sided reads bypass the server’s CPU: what does the client read?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [writer, stranded] = stage.system.clients as [SimNode, SimNode];
    nameReplicas(stage, { TC: writer, client: stranded });
    await stage.write(writer, KEY, 'old');
    stage.begin();
    stage.cutOff(stranded, replicasOf(stage)[0]);
    await stage.sleep(100);
    await stage.write(writer, KEY, 'new');
    const reading = stage.read(stranded, KEY).then((seen) => seen[KEY]);
    const seen = await Promise.race([reading, stage.sleep(100)]);
    return seen === undefined ? 'nothing, until it is back' : `the ${seen} value`;
  },
  answer: 'nothing, until it is back',
  ruleOff: {
    rule: 'a machine whose lease has expired touches nothing any more (paper, section 5.2, precise membership)',
    bug: 'Clients read without looking at their lease.',
    patches: [
      {
        file: 'farm/coordinator.ts',
        find: 'if (this.#lease.isValid) return object',
        replace: 'if (this.#lease !== undefined) return object',
      },
    ],
  },
  anomaly: 'the old value',
};
