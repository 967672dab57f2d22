import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { FILE, nameParties, recordsAt, replicasOf } from './replicas.ts';

export const newReplica: Question = {
  id: 'new-replica',
  question:
    'A chunkserver is lost for good. The coordinator copies its chunk to another server while clients go on appending. Does the new replica miss a record?',
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const [s1, s2, s3] = replicasOf(stage);
    const c1 = stage.clientAt('rack-1');
    nameParties(stage, { C1: c1 });
    await stage.call(c1, 'append', FILE, '0');
    stage.begin();
    stage.crash(s3);
    for (let i = 1; i < 40; i++) {
      await stage.call(c1, 'append', FILE, `${i}`);
      await stage.sleep(100);
    }
    stage.crash(s1, s2);
    await stage.sleep(1_500);
    const records = new Set((await recordsAt(stage, c1)).split(', '));
    const found = `${records.size} of 40 records`;
    return found === '40 of 40 records' ? `no: it has ${found}` : `yes: it has ${found}`;
  },
  answer: 'no: it has 40 of 40 records',
  ruleOff: 'W03',
  anomaly: 'yes: it has 2 of 40 records',
};
