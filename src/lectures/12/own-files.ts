import { known } from '../../base/assert.ts';
import { frangipani } from '../../compare/systems/frangipani.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import type { Stage } from '../stage.ts';
import { workstationsOf } from './workstations.ts';

/** Time in which everybody on these workstations has written some files, ms. */
async function work(stage: Stage, workstations: Iterable<number>, prefix: string): Promise<number> {
  const startMs = stage.world.nowMs;
  await Promise.all(
    [...workstations].map(async (i) => {
      const workstation = known(stage.system.clients[i], `workstation ${i}`);
      for (let file = 0; file < 3; file++) {
        const path = `/home-${i}/${prefix}${file}`;
        await stage.call(workstation, 'create', path);
        await stage.call(workstation, 'write', path, 'text');
        await stage.call(workstation, 'fsync', path);
      }
    }),
  );
  return stage.world.nowMs - startMs;
}

export const ownFiles: Question = {
  id: 'own-files',
  question:
    'Nine people use Frangipani, each for their own files. How much slower is their work than that of one person alone (Figure 5)?',
  system: frangipani,
  topology: datacenter,
  async play(stage) {
    const workstations = stage.system.clients;
    await Promise.all(workstations.map((each, i) => stage.call(each, 'mkdir', `/home-${i}`)));
    const aloneMs = await work(stage, [0], 'a');
    workstationsOf(stage);
    stage.begin();
    const togetherMs = await work(stage, workstations.keys(), 'b');
    return togetherMs < 1.2 * aloneMs
      ? 'it takes no longer'
      : `about ${Math.round(togetherMs / aloneMs)} times as long`;
  },
  answer: 'it takes no longer',
  ruleOff: {
    rule: 'a workstation keeps a lock that it does not use, until somebody wants it (lecture 12, idle)',
    bug: 'Locks are given back after every operation.',
    patches: [
      {
        file: 'frangipani/lock-clerk.ts',
        find: '--held.users === 0) held.onIdle?.();',
        replace:
          '--held.users === 0) {\n      held.onIdle?.();\n      void this.revoke({ session: this.#session, lock, grant: held.grant });\n    }',
      },
    ],
  },
  anomaly: 'about 2 times as long',
};
