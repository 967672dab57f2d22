import { frangipani } from '../../compare/systems/frangipani.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { inTime, namePetalServers, workstationsOf } from './workstations.ts';

export const twoPetalPrimaries: Question = {
  id: 'two-petal-primaries',
  question:
    'The two servers of a Petal pair cannot reach each other. WS1 reaches only the first, WS2 only the second. WS1 writes /f. Does WS2 read its old content?',
  system: frangipani,
  topology: datacenter,
  async play(stage) {
    const [ws1, ws2] = workstationsOf(stage);
    namePetalServers(stage);
    await stage.call(ws1, 'create', '/f');
    await stage.call(ws1, 'write', '/f', 'old');
    await stage.call(ws2, 'read', '/f');
    for (const pair of [0, 1]) {
      const [a, b] = [stage.node(`petal ${pair}a`).id, stage.node(`petal ${pair}b`).id];
      for (const [one, other] of [
        [a, b],
        [b, a],
        [ws1.id, b],
        [ws2.id, a],
      ] as const)
        stage.faults.inject({ kind: 'cut', from: [one], to: [other], isCut: true });
    }
    await stage.sleep(2_000);
    stage.begin();
    await stage.call(ws1, 'write', '/f', 'new');
    const found = await inTime(
      stage,
      stage.call<string>(ws2, 'read', '/f').then((text) => text || 'nothing'),
    );
    return found === 'no answer' ? `no: WS2 gets ${found}` : `yes: WS2 reads the ${found} content`;
  },
  answer: 'no: WS2 gets no answer',
  ruleOff: {
    rule: 'Paxos or Raft agrees on one primary for each part of the disk (lecture 12)',
    bug: 'Every server that asks becomes the primary.',
    patches: [
      {
        file: 'frangipani/lock-table.ts',
        find: 'if (next?.number === current.number + 1)',
        replace: 'if (next !== undefined)',
      },
    ],
  },
  anomaly: 'yes: WS2 reads the old content',
};
