import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { KEY, nameReplicas, replicasOf } from './memory.ts';

export const oldWrite: Question = {
  id: 'old-write',
  question:
    'FaRM’s backups receive a write in their logs, which are later truncated. The primary crashes long after that. Where is the write?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [writer, reader] = stage.system.clients as [SimNode, SimNode];
    nameReplicas(stage, { TC: writer, reader });
    await stage.write(writer, KEY, 'value');
    await stage.sleep(100);
    stage.crash(replicasOf(stage)[0]);
    await stage.sleep(100);
    return (await stage.read(reader, KEY))[KEY] === 'value' ? 'in the memory of the backups' : 'nowhere';
  },
  answer: 'in the memory of the backups',
  ruleOff: {
    rule: 'a backup installs the writes of a record before the record is truncated (paper, section 4, figure 4)',
    bug: 'A backup truncates its log, and leaves its copy of the objects as it was.',
    patches: [{ file: 'farm/machine.ts', find: 'this.#write(progress.backupWrites);', replace: '' }],
  },
  anomaly: 'nowhere',
};
