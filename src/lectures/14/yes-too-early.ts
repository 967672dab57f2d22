import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { crashWithMessages, KEY, nameReplicas, replicasOf } from './memory.ts';

export const yesTooEarly: Question = {
  id: 'yes-too-early',
  question:
    'The coordinator tells its application “committed”. At that moment, it crashes together with all backups. Is the write still there?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [writer, reader] = stage.system.clients as [SimNode, SimNode];
    nameReplicas(stage, { TC: writer, reader });
    await stage.write(writer, KEY, 'value');
    crashWithMessages(stage, writer, ...replicasOf(stage).slice(1));
    await stage.sleep(100);
    return (await stage.read(reader, KEY))[KEY] === 'value' ? 'yes, the primary knows' : 'no, though it was confirmed';
  },
  answer: 'yes, the primary knows',
  ruleOff: {
    rule: 'the coordinator says “yes” when one COMMIT-PRIMARY is safe in a primary’s log (lecture 14, fault tolerance)',
    bug: 'The coordinator says “yes” as soon as the backups have the writes.',
    patches: [{ file: 'farm/commit.ts', find: 'await Promise.any(primaries);', replace: '' }],
  },
  anomaly: 'no, though it was confirmed',
};
