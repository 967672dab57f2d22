import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { FILE, nameParties, recordsAt } from './replicas.ts';

export const sameTime: Question = {
  id: 'same-time',
  question: 'Two clients append a record at exactly the same time. Do they overwrite each other’s records?',
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const [c1, c2] = [stage.clientAt('rack-1'), stage.clientAt('rack-2')];
    nameParties(stage, { C1: c1, C2: c2 });
    await stage.call(c1, 'append', FILE, 'a');
    await stage.call(c2, 'append', FILE, 'b');
    stage.begin();
    await Promise.all([stage.call(c1, 'append', FILE, 'c'), stage.call(c2, 'append', FILE, 'd')]);
    const records = await recordsAt(stage, c1);
    return ['c', 'd'].every((record) => records.includes(record))
      ? 'no: both records are there'
      : 'yes: one record is gone';
  },
  answer: 'no: both records are there',
  ruleOff: {
    rule: 'the primary picks the offset of every record (lecture 3, record append)',
    bug: 'The primary reserves an offset only after the others have written there, so it may assign it twice.',
    patches: [
      { file: 'gfs/chunkserver.ts', find: 'this.#write(args);', replace: '' },
      {
        file: 'gfs/chunkserver.ts',
        find: "return 'appended';",
        replace: "return this.#write(args) ? 'appended' : 'failed';",
      },
    ],
  },
  anomaly: 'yes: one record is gone',
};
