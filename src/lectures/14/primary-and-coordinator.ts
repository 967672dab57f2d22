import { farm } from '../../compare/systems/farm.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { crashWithMessages, KEY, nameReplicas, replicasOf } from './memory.ts';

export const primaryAndCoordinator: Question = {
  id: 'primary-and-coordinator',
  question:
    'In FaRM, only the primary has been told to commit a transaction. It crashes together with the coordinator, just after the coordinator has said “committed”. What do the backups do?',
  system: farm,
  topology: rack,
  async play(stage) {
    const [writer, reader] = stage.system.clients as [SimNode, SimNode];
    nameReplicas(stage, { TC: writer, reader });
    await stage.write(writer, KEY, 'value');
    crashWithMessages(stage, writer, replicasOf(stage)[0]);
    await stage.sleep(100);
    return (await stage.read(reader, KEY))[KEY] === 'value' ? 'they complete the transaction' : 'they drop the write';
  },
  answer: 'they complete the transaction',
  ruleOff: {
    rule: 'a COMMIT-BACKUP in the log is evidence that the coordinator decided to commit (lecture 14, fault tolerance)',
    bug: 'Recovery commits only what a primary was told to commit.',
    patches: [
      {
        file: 'farm/recovery.ts',
        find: "return votes.includes('commit-backup') && votes.every((vote) => vote === 'commit-backup' || vote === 'lock');",
        replace: 'return false;',
      },
    ],
  },
  anomaly: 'they drop the write',
};
