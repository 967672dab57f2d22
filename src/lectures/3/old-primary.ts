import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { FILE, nameParties, recordsAt, replicasOf } from './replicas.ts';

export const oldPrimary: Question = {
  id: 'old-primary',
  question:
    'C1 has cached that S1 is the primary. S1 was down, and another server is the primary now. C1 sends the record c to S1. Is c in the file when C1 is told “ok”?',
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const [old] = replicasOf(stage);
    const [c1, c2] = [stage.clientAt('rack-1'), stage.clientAt('rack-2')];
    nameParties(stage, { C1: c1, C2: c2 });
    await stage.call(c1, 'append', FILE, 'a');
    // No other server is there that could take its place.
    stage.crash(old, stage.node('chunkserver 3'), stage.node('chunkserver 4'));
    await stage.call(c2, 'append', FILE, 'b');
    stage.begin();
    stage.restart(old);
    await stage.sleep(5);
    await stage.call(c1, 'append', FILE, 'c');
    const found = await recordsAt(stage, c2);
    return found === 'a, b, c' ? `yes: the file has ${found}` : `no: the file has ${found}`;
  },
  answer: 'yes: the file has a, b, c',
  ruleOff: {
    rule: 'a primary appends only while it has a lease for that version (lecture 3)',
    bug: 'A server appends whenever a client believes it is the primary.',
    patches: [
      {
        file: 'gfs/chunkserver.ts',
        find: 'return lease?.version === version && performance.now() < lease.untilMs ? lease : undefined;',
        replace: 'return lease ?? { version, secondaries: [], untilMs: 0 };',
      },
    ],
  },
  anomaly: 'no: the file has a, b',
};
