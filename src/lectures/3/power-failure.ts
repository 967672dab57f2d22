import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { FILE, nameParties, recordsAt } from './replicas.ts';

export const powerFailure: Question = {
  id: 'power-failure',
  question:
    'A client is told that its record is appended. Then the whole building loses power, and all servers restart. Is the record still there?',
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const { servers } = stage.system;
    const c1 = stage.clientAt('rack-1');
    nameParties(stage, { C1: c1 });
    await stage.call(c1, 'append', FILE, 'a');
    stage.begin();
    stage.crash(...servers);
    stage.restart(...servers);
    const found = await Promise.race([recordsAt(stage, c1), stage.sleep(2_000).then(() => 'no answer')]);
    return found === 'a' ? 'yes: a reader gets the record' : `no: a reader gets ${found}`;
  },
  answer: 'yes: a reader gets the record',
  ruleOff: {
    rule: 'replicas write records and version numbers to their disks before the client is told (lecture 3)',
    bug: 'Chunkservers keep their chunks in memory only.',
    patches: [{ file: 'shared/durable-map.ts', find: 'this.#persister.saveState(', replace: 'String(' }],
  },
  anomaly: 'no: a reader gets no answer',
};
