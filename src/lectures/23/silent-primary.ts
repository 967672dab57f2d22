import { pbft } from '../../compare/systems/pbft.ts';
import { rack } from '../../compare/topologies/rack.ts';
import { within } from '../../labs/lab-test/within.ts';
import type { Question } from '../question.ts';
import { castOf, corrupt, inspect, SUSPECTED_MS } from './cast.ts';

export const silentPrimary: Question = {
  id: 'silent-primary',
  question:
    'The primary answers all messages, but assigns no sequence number to the request of C1. Is the request ever executed?',
  system: pbft,
  topology: rack,
  async play(stage) {
    const { R0, R1, C1 } = castOf(stage);
    stage.leaveOut(/^(prepare|commit|reply|view-change)|executed$/);
    await corrupt(stage, R0, 'no pre-prepares');
    const done = await within(stage.world, 2 * SUSPECTED_MS, stage.write(C1, 'x', '1'));
    return done === undefined ? 'no: the backups never hear of it' : `yes, in view ${(await inspect(stage, R1)).view}`;
  },
  answer: 'yes, in view 1',
  ruleOff: {
    rule: 'a client that waits tells all replicas, and they replace a primary that does nothing (PBFT, section 4.1)',
    bug: 'A client asks the primary alone.',
    patches: [{ file: 'pbft/client.ts', find: '; asked = replicas)', replace: '; )' }],
  },
  anomaly: 'no: the backups never hear of it',
};
