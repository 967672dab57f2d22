import { frangipani } from '../../compare/systems/frangipani.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { workstationsOf } from './workstations.ts';

export const cutOff: Question = {
  id: 'cut-off',
  question:
    'WS1 has a copy of /x, and is cut off for longer than its lease. WS2 changes /x. The network is back, and WS1 reads /x at once. What does it read?',
  system: frangipani,
  topology: datacenter,
  async play(stage) {
    const [ws1, ws2] = workstationsOf(stage);
    await stage.call(ws1, 'create', '/x');
    await stage.call(ws1, 'write', '/x', 'old');
    await stage.call(ws2, 'read', '/x');
    await stage.call(ws1, 'read', '/x');
    stage.begin();
    stage.cutOff(ws1);
    await stage.call(ws2, 'write', '/x', 'new');
    stage.heal();
    return `WS1 reads the ${(await stage.call<string>(ws1, 'read', '/x')) ?? 'no such file'} content`;
  },
  answer: 'WS1 reads the new content',
  ruleOff: {
    rule: 'the owner of a lock cannot use it past its lease (lecture 12)',
    bug: 'A workstation uses its cached copies after its lease has expired.',
    patches: [{ file: 'frangipani/transaction.ts', find: 'if (!clerk.isValid) await clerk.renewed();', replace: '' }],
  },
  anomaly: 'WS1 reads the old content',
};
