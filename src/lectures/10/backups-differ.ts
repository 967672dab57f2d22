import { primaryBackup } from '../../compare/systems/chain.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { beginWrite, castOf, lose, RECONFIGURED_MS } from './cast.ts';

export const backupsDiffer: Question = {
  id: 'backups-differ',
  question:
    'The last message of the primary has reached one backup and not the other. Then the primary crashes. Do the backups agree in the end?',
  system: primaryBackup,
  topology: rack,
  async play(stage) {
    const { head: primary, middle, tail, one: writer, two } = castOf(stage);
    lose(stage, primary, [middle]);
    beginWrite(stage, writer, 'x', '1');
    await stage.sleep(1);
    stage.crash(writer, primary);
    await stage.sleep(RECONFIGURED_MS);
    await stage.write(two, 'y', '2');
    await stage.write(two, 'z', '3');
    const [one, other] = await Promise.all([middle, tail].map((node) => stage.call(node, 'describe')));
    return JSON.stringify(one) === JSON.stringify(other) ? 'yes: the backups agree' : 'no: the backups differ forever';
  },
  answer: 'yes: the backups agree',
  ruleOff: {
    rule: 'a new primary first makes the backups agree with it (lecture 10, property 2)',
    bug: 'A new primary begins with what it has, whatever the other backups have.',
    patches: [
      {
        file: 'chain/replica.ts',
        find: "if (this.#position === 0 && !wasPrimary && this.#scheme.acknowledges === 'received') void this.#takeOver();\n    else this.#connect();",
        replace: 'this.#connect();',
      },
    ],
  },
  anomaly: 'no: the backups differ forever',
};
