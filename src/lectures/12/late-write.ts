import { frangipani } from '../../compare/systems/frangipani.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { LEASE_OVER_MS, workstationsOf } from './workstations.ts';

export const lateWrite: Question = {
  id: 'late-write',
  question:
    'Petal may accept writes of a workstation that has been declared dead. WS1’s write is delayed in the network until its lease has expired and WS2 has written the same file. Which content stays?',
  whatIf: true,
  system: frangipani,
  topology: datacenter,
  async play(stage) {
    const [ws1, ws2, ws3] = workstationsOf(stage);
    await stage.call(ws1, 'create', '/x');
    await stage.call(ws1, 'write', '/x', 'empty');
    await stage.call(ws1, 'fsync', '/x');
    await stage.call(ws1, 'write', '/x', 'from WS1');
    stage.begin();
    for (const petal of stage.system.servers.slice(3)) stage.delay(ws1, petal, LEASE_OVER_MS + 500);
    void stage.call(ws1, 'fsync', '/x');
    await stage.sleep(10);
    for (const server of stage.system.servers.slice(0, 3)) stage.delay(ws1, server, 60_000);
    await stage.call(ws2, 'write', '/x', 'from WS2');
    await stage.call(ws2, 'fsync', '/x');
    await stage.sleep(2_000);
    return `the content ${(await stage.call<string>(ws3, 'read', '/x')) ?? 'no such file'} stays`;
  },
  answer: 'the content from WS2 stays',
  ruleOff: {
    rule: 'our Petal rejects late writes, which it detects by their lease and their version (stricter than lecture 12, limitations)',
    bug: 'Petal accepts every write, as in the lecture.',
    patches: [
      { file: 'petal/server.ts', find: "if (performance.now() > untilMs) return 'expired';", replace: '' },
      { file: 'petal/server.ts', find: 'if (block.version > (this.#blocks.get(address)?.version ?? 0)) ', replace: '' },
    ],
  },
  anomaly: 'the content from WS1 stays',
};
