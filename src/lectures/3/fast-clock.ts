import type { LectureSystem } from '../../compare/system.ts';
import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import { clock } from '../../harness/faults/clock.ts';
import type { Question } from '../question.ts';
import { FILE, nameParties, recordsAt, replicasOf } from './replicas.ts';

const withFastCoordinator: LectureSystem = {
  ...gfs,
  deploy(deployment, clients) {
    const coordinator = deployment.nextId;
    const deployed = gfs.deploy(deployment, clients);
    clock.inject({ kind: 'clock', node: coordinator, rate: 3 }, deployment.world);
    return deployed;
  },
};

export const fastClock: Question = {
  id: 'fast-clock',
  question:
    'What if the coordinator’s clock ran three times as fast as the others? S1 has the only replica, and the lease. S3 comes up to take a copy, and C1 appends b. Then C2, whose nearest server is S3, opens the file.',
  whatIf: true,
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const [s1, , s3] = replicasOf(stage);
    const [c1, c2] = [stage.clientAt('rack-1'), stage.clientAt('rack-3')];
    nameParties(stage, { C1: c1, C2: c2 });
    stage.crash(...stage.system.servers.filter((server) => server !== s1 && server.spec.program === 'chunkserver'));
    await stage.sleep(1_500);
    await stage.call(c1, 'append', FILE, 'a');
    stage.begin();
    stage.restart(s3);
    await stage.sleep(950);
    await stage.call(c1, 'append', FILE, 'b');
    return `b is confirmed, and C2 ${(await recordsAt(stage, c2)).includes('b') ? 'sees' : 'does not see'} it`;
  },
  answer: 'b is confirmed, and C2 sees it',
  ruleOff: {
    rule: 'leases work only if the clocks of coordinator and primary run at about the same speed (lecture 3)',
    bug: 'The coordinator considers the lease expired, and copies the chunk while S1 is still appending.',
    playedOn: withFastCoordinator,
  },
  anomaly: 'b is confirmed, and C2 does not see it',
};
