import { primaryBackup } from '../../compare/systems/chain.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Question } from '../question.ts';
import { castOf, RECONFIGURED_MS } from './cast.ts';

export const oldPrimary: Question = {
  id: 'old-primary',
  question:
    'The primary is alive, but the configuration service CFG cannot talk to it and has named another one. C2 writes y at the new primary, and C1 sends a write of x to the old one. Once both are confirmed, are both there?',
  system: primaryBackup,
  topology: rack,
  async play(stage) {
    const { head: primary, managers, one, two } = castOf(stage);
    const cutOff = (from: readonly SimNode[]) =>
      stage.faults.inject({ kind: 'isolate', node: primary.id, from: from.map(({ id }) => id) });
    stage.leaveOut(/^(any later|none|read .$|\d$|nothing)/);
    cutOff(managers);
    await stage.sleep(RECONFIGURED_MS);
    // This client has to look for the new primary.
    cutOff([two]);
    await stage.write(two, 'y', '2');
    await stage.write(one, 'x', '1');
    const { x, y } = await stage.read(two, 'x', 'y');
    return x === '1' && y === '2' ? 'yes: both are there' : 'no: one is lost, although both were confirmed';
  },
  answer: 'yes: both are there',
  ruleOff: {
    rule: 'replicas do not reply to an old primary (lecture 10, property 3)',
    bug: 'A backup accepts updates from any sender.',
    patches: [
      {
        file: 'chain/replica.ts',
        find: 'async #onForward({ configuration, update, committed }: ForwardArgs): Promise<boolean> {\n    if (configuration !== this.#configuration.number) return false;',
        replace: 'async #onForward({ update, committed }: ForwardArgs): Promise<boolean> {',
      },
    ],
  },
  anomaly: 'no: one is lost, although both were confirmed',
};
