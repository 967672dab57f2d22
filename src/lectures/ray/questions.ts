import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { within } from '../../testkit/lab-test/within.ts';
import { ray } from '../compare/systems/ray.ts';
import { rack } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import type { Stage } from '../stage.ts';

/** The programs of the questions are waiting at this time, ms. */
const MIDWAY_MS = 100;

/**
 * Runs a program of `reference/systems/ray/functions.ts` on the driver.
 *
 * @param crashing the numbers of the workers that crash midway, from 1.
 * @returns its result; undefined when it has failed.
 */
async function drive(stage: Stage, program: string, crashing: readonly number[] = []): Promise<number | undefined> {
  const driver = stage.node('driver');
  const workers = workersOf(stage);
  stage.name({ driver, ...Object.fromEntries(workers.map((node, i) => [`W${i + 1}`, node])) });
  stage.leaveOut(/^owns/);
  const result = stage.call<{ value?: number }>(driver, 'drive', program);
  await stage.sleep(MIDWAY_MS);
  stage.crash(...workers.filter((_, i) => crashing.includes(i + 1)));
  const value = (await result)?.value;
  stage.note(value === undefined ? 'the program fails' : `the program returns ${value}`);
  return value;
}

/** Counts the objects in the stores of all living workers. */
async function countStored(stage: Stage): Promise<number> {
  let count = 0;
  for (const worker of workersOf(stage)) if (worker.isAlive) count += (await stage.call<number>(worker, 'stored')) ?? 0;
  return count;
}

function workersOf({ system }: Stage): SimNode[] {
  return system.servers.slice(0, -1);
}

export const RAY_QUESTIONS = askedAbout(ray, rack, {
  'by-reference': {
    question:
      'The driver calls x = load(), y = double(x) and length(y), on three workers. Does the data pass through the driver?',
    async play(stage) {
      const driver = stage.node('driver');
      let longest = 0;
      stage.world.observers.add({
        onReply({ from }, value) {
          if (from === driver) longest = Math.max(longest, value.length);
        },
      });
      await drive(stage, 'pipeline');
      return longest < 1_000
        ? 'no: the driver only hears where it is'
        : 'yes: the driver gets each result, and sends it on';
    },
    answer: 'no: the driver only hears where it is',
    rule: 'large results stay in the object store, and tasks get them by reference (Wang et al., Ownership)',
    bug: 'Every result goes back to the caller, as with RPC.',
    patches: inFile('ray/worker.ts', { find: 'INLINE_BYTES = 32', replace: 'INLINE_BYTES = Infinity' }),
    anomaly: 'yes: the driver gets each result, and sends it on',
    decidedBy: ['double(object at W1)', 'double(1000 bytes)'],
  },

  reclaim: {
    question: 'A program has made two large objects on two workers, and ends. How many objects are left in the stores?',
    async play(stage) {
      await drive(stage, 'pipeline');
      await stage.sleep(1_500);
      return `${await countStored(stage)} objects`;
    },
    answer: '0 objects',
    rule: 'the owner frees a value when no function, task or borrower refers to it (Wang et al., Ownership)',
    bug: 'Nobody counts references.',
    patches: inFile('ray/ownership-table.ts', { find: 'if (--future.references > 0) return;', replace: 'return;' }),
    anomaly: '2 objects',
    decidedBy: ['free', 'still needed?'],
  },

  borrower: {
    question:
      'The driver lends x to a task on W2, and deletes its own reference. The task passes x on to W3, and returns. W3 reads x later. Is x still there?',
    async play(stage) {
      let isGone = false;
      stage.world.observers.add({
        onReply({ method }, value) {
          isGone ||= method === 'Locate' && value.includes('error');
        },
      });
      const length = await within(stage.world, 500, drive(stage, 'lend'));
      return length === 1_000 && !isGone ? 'yes: W3 reads it' : 'no: W3 has a dangling reference';
    },
    answer: 'yes: W3 reads it',
    rule: 'a task tells its caller which futures it goes on borrowing (Wang et al., Ownership)',
    bug: 'The owner counts only the tasks that it has submitted itself.',
    patches: inFile('ray/ownership-table.ts', { find: 'if (!borrowed.includes(id))', replace: 'if (true)' }),
    anomaly: 'no: W3 has a dangling reference',
    decidedBy: ['tell me when the loan ends', 'driver → W1: free'],
  },

  lineage: {
    question:
      'The driver has called x = load() and y = double(x), and has deleted x. W2 crashes with the only copy of y. Can the driver still use y?',
    async play(stage) {
      stage.leaveOut(/^(fetch|stores)|bytes$/);
      return (await drive(stage, 'pipeline', [2])) === 2_000
        ? 'yes: it runs both tasks again'
        : 'no: the program fails';
    },
    answer: 'yes: it runs both tasks again',
    rule: 'the owner keeps the tasks that made a value, and runs them again (Wang et al., Ownership)',
    bug: 'The owner keeps no lineage.',
    patches: inFile('ray/ownership-table.ts', {
      find: 'if (future.place === known) future.place = undefined;',
      replace: "return { error: 'lost' };",
    }),
    anomaly: 'no: the program fails',
    decidedBy: ['double(object at W1)', 'driver → W3: lost'],
  },

  'owner-dies': {
    question:
      'The driver calls a task on W1. That task owns x, and lends it to W3. W1 crashes with the only record of x. Does the driver get its result?',
    async play(stage) {
      return (await drive(stage, 'nested', [1])) === 1_000
        ? 'yes: it runs its task again, with a new x'
        : 'no: the program fails';
    },
    answer: 'yes: it runs its task again, with a new x',
    rule: 'tasks share the fate of their owner, and the owner’s owner runs everything again (Wang et al., Ownership)',
    bug: 'An owner does not repeat a task whose worker has died.',
    patches: inFile('ray/ownership-table.ts', { find: 'ATTEMPTS = 6', replace: 'ATTEMPTS = 1' }),
    anomaly: 'no: the program fails',
    decidedBy: ['driver → W2: own()', 'W1: crashes'],
  },

  orphan: {
    question: 'W2 stores an object. Its owner W1 crashes, and can never say that it is free. Does the object stay?',
    async play(stage) {
      stage.leaveOut(/^(fetch|where|object|lengthLater)|bytes$/);
      await drive(stage, 'nested', [1]);
      await stage.sleep(2_000);
      return (await countStored(stage)) === 0 ? 'no: W2 drops it' : 'yes: the memory leaks';
    },
    answer: 'no: W2 drops it',
    rule: 'objects share the fate of their owner (Wang et al., Ownership)',
    bug: 'A store frees only what it is told to.',
    patches: inFile('ray/worker.ts', { find: 'isOwned !== true', replace: 'isOwned === false' }),
    anomaly: 'yes: the memory leaks',
    decidedBy: ['stores 0', 'still needed? (lost)'],
  },

  actor: {
    question: 'An actor on W1 has counted to 2. W1 crashes. What does the next increment return?',
    async play(stage) {
      const count = await drive(stage, 'countToThree', [1]);
      return count === undefined ? 'an error' : `it returns ${count}`;
    },
    answer: 'it returns 1',
    rule: 'the owner restarts a lost actor; restoring its state is left to the application (Wang et al., Ownership)',
    bug: 'The owner goes on calling the dead actor.',
    patches: inFile('ray/ownership-table.ts', { remove: 'if (actor !== undefined) await this.locate(actor, worker);' }),
    anomaly: 'an error',
    decidedBy: ['driver → W2: counter()', 'W1: crashes'],
  },
});
