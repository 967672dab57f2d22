import { vmFt } from '../../compare/systems/vm-ft.ts';
import { rack } from '../../compare/topologies/rack.ts';
import { recordsIn } from '../2/records-in.ts';
import type { Question } from '../question.ts';
import { machinesOf } from './machines.ts';

export const secondOutput: Question = {
  id: 'second-output',
  question:
    'The primary has appended a record and crashes just after it has sent the reply, which gets lost. The backup has the record, too, and discarded its reply. The client asks again. How many records are there?',
  system: vmFt,
  topology: rack,
  async play(stage) {
    const { primary, one, two } = machinesOf(stage);
    stage.faults.inject({ kind: 'cut', from: [primary.id], to: [one.id], isCut: true });
    const appending = stage.request(one, { op: 'append', key: 'list', value: 'record' });
    await stage.sleep(5);
    stage.crash(primary);
    await appending;
    return recordsIn(stage, two);
  },
  answer: 'one record',
  ruleOff: {
    rule: 'the backup has the guest’s whole memory, so it detects a duplicate: TCP by its numbers, our guest by XIDs (lecture 4, cut-over)',
    bug: 'The guest executes every copy of a request.',
    patches: [{ file: 'rpc/server.ts', find: 'if (result !== undefined) return { result };', replace: '' }],
  },
  anomaly: '2 records',
};
