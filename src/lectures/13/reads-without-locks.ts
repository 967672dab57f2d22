import { spanner } from '../../compare/systems/spanner.ts';
import { threeRegions } from '../../compare/topologies/three-regions.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import type { Question } from '../question.ts';
import { nameParties } from './leader-of.ts';

export const readsWithoutLocks: Question = {
  id: 'reads-without-locks',
  question:
    'A transaction has read x, and its user thinks about what to write. Meanwhile somebody on another continent only reads x. How long does that take?',
  system: spanner,
  topology: threeRegions,
  async play(stage) {
    const [writer, reader] = [stage.clientAt('us-east'), stage.clientAt('eu')];
    nameParties(stage, { writer, reader });
    await stage.write(writer, 'x', 'value');
    await new ManualTransaction(stage, writer).read('x');
    await stage.sleep(1_000);
    stage.begin();
    const beganMs = stage.world.nowMs;
    await stage.read(reader, 'x');
    return stage.world.nowMs - beganMs < 2 ? 'less than two milliseconds' : 'some round trips over the ocean';
  },
  answer: 'less than two milliseconds',
  ruleOff: {
    rule: 'read-only transactions read at the local replica, without locks and two-phase commit (lecture 13)',
    bug: 'A transaction that only reads goes to the leaders and takes locks, like any other.',
    patches: [
      {
        file: 'spanner/client.ts',
        find: "return request.steps.every(({ op }) => op === 'read') ? this.#readOnly(request) : this.#readWrite(request);",
        replace: 'return request.steps.length === 0 ? this.#readOnly(request) : this.#readWrite(request);',
      },
    ],
  },
  anomaly: 'some round trips over the ocean',
};
