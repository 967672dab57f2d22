import { chain } from '../../compare/systems/chain.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { castOf } from './cast.ts';
import { noteTime } from './read-at-old-tail.ts';

export const slowTailClock: Question = {
  id: 'slow-tail-clock',
  question:
    'A lease lasts 0.8 s, and the configuration service CFG replaces a server after 1 s of silence. The tail is cut off, and its clock runs 15 % slow. As soon as there is a new tail, C1 writes a new value. Can C2 still read the old one at the old tail?',
  system: chain,
  topology: rack,
  async play(stage) {
    const { head, middle, tail, managers, one, two } = castOf(stage);
    await stage.write(one, 'x', 'old');
    // The tail has just renewed its lease.
    await stage.sleep(50);
    stage.begin();
    stage.faults.inject({ kind: 'clock', node: tail.id, rate: 0.85 });
    stage.faults.inject({ kind: 'isolate', node: tail.id, from: [head, middle, ...managers].map(({ id }) => id) });
    while ((await stage.call<{ configuration: number }>(head, 'describe'))?.configuration === 1) await stage.sleep(10);
    await stage.write(one, 'x', 'new');
    noteTime(stage);
    const { x } = await stage.read(two, 'x');
    return `${x === 'old' ? 'yes' : 'no'}: C2 reads the ${x} value`;
  },
  answer: 'no: C2 reads the new value',
  ruleOff: {
    rule: 'there is no new tail until the lease has expired (lecture 10, partitions), with a margin for slow clocks',
    bug: 'A lease lasts exactly as long as CFG waits.',
    patches: [{ file: 'chain/configuration.ts', find: 'LEASE_MS = 800', replace: 'LEASE_MS = 1_000' }],
  },
  anomaly: 'yes: C2 reads the old value',
};
