import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { FILE, nameParties, replicasOf } from './replicas.ts';

export const deletedFile: Question = {
  id: 'deleted-file',
  question:
    'A file is deleted while one of its chunkservers is down. That one comes back. Does it keep its chunk forever?',
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const [, , down] = replicasOf(stage);
    const client = stage.clientAt('rack-1');
    nameParties(stage, { C1: client });
    await stage.call(client, 'append', FILE, 'a');
    stage.begin();
    stage.crash(down);
    await stage.call(client, 'delete', FILE);
    stage.restart(down);
    await stage.sleep(1_000);
    const chunks = await stage.call<number[]>(down, 'handles');
    return chunks?.length === 0 ? 'no: the chunk is gone' : 'yes: the chunk is still there';
  },
  answer: 'no: the chunk is gone',
  ruleOff: {
    rule: 'chunkservers report what they have, and hear what nobody needs (paper, section 4.4)',
    bug: 'The coordinator ignores reports of chunks that belong to no file.',
    patches: [
      { file: 'gfs/coordinator.ts', find: 'return versions === undefined || (', replace: 'return versions && (' },
    ],
  },
  anomaly: 'yes: the chunk is still there',
};
