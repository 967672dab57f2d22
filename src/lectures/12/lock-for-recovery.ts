import { frangipani } from '../../compare/systems/frangipani.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { inTime, ls, workstationsOf } from './workstations.ts';

export const lockForRecovery: Question = {
  id: 'lock-for-recovery',
  question:
    'Workstation WS1 has died holding a directory’s lock, and WS2 replays WS1’s log. What if WS2 acquired that lock first, as for any other write?',
  whatIf: true,
  system: frangipani,
  topology: datacenter,
  async play(stage) {
    const [ws1, ws2] = workstationsOf(stage);
    await stage.call(ws1, 'create', '/f');
    await stage.call(ws1, 'fsync', '/f');
    stage.begin();
    stage.crash(ws1);
    const found = await inTime(stage, ls(stage, ws2, '/'));
    return found === 'f' ? `recovery ends, and WS2 sees the file ${found}` : `deadlock: WS2 gets ${found}`;
  },
  answer: 'recovery ends, and WS2 sees the file f',
  ruleOff: {
    rule: 'recovery takes no locks: if a block has the version from before the operation, the dead workstation still has its lock (lecture 12)',
    bug: 'Before a workstation recovers a log, it asks for locks that are released only after the recovery.',
    patches: [
      {
        file: 'frangipani/workstation.ts',
        find: 'await recover(',
        replace: "await this.clerk.acquire('file 0', 'exclusive');\n    await recover(",
      },
    ],
  },
  anomaly: 'deadlock: WS2 gets no answer',
};
