import { rack } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import { firstReducer, outputOf, runJob, slowDown, wordCountWith } from './word-count.ts';

export const MAPREDUCE_QUESTIONS = askedAbout(wordCountWith({}), rack, {
  'more-workers': {
    question: 'One worker takes 1.3 s to count 1200 words. How long do four workers take?',
    async play(stage) {
      return `the job takes ${await runJob(stage)} s`;
    },
    answer: 'the job takes 0.35 s',
    rule: 'tasks do not interact, so N workers run N of them at a time (lecture 1, MapReduce scales well)',
    bug: 'One worker runs all tasks.',
    playedOn: wordCountWith({ workers: 1 }),
    anomaly: 'the job takes 1.33 s',
  },

  'network-limit': {
    question:
      'In 2004 a machine could send data more slowly than it could read and process it. With such a network, what takes longest: the maps, or the shuffle with the reduces?',
    system: wordCountWith({ sendBytesPerMs: 1 }),
    async play(stage) {
      const startMs = stage.world.nowMs;
      const job = runJob(stage);
      await firstReducer(stage);
      const mapsMs = stage.world.nowMs - startMs;
      await job;
      const restMs = stage.world.nowMs - startMs - mapsMs;
      return `${mapsMs > restMs ? 'the maps' : 'the shuffle'}, with ${Math.round((100 * Math.max(mapsMs, restMs)) / (mapsMs + restMs))} % of the time`;
    },
    answer: 'the shuffle, with 78 % of the time',
    rule: 'all intermediate data crosses the network, which was the limit in 2004 (lecture 1, what will likely limit the performance?)',
    bug: 'The network is much faster than the workers, as it is today.',
    playedOn: wordCountWith({}),
    anomaly: 'the maps, with 86 % of the time',
  },

  'local-input': {
    question:
      'The input has four splits, each on the disks of two of the four workers. How many splits cross the network to their map task?',
    async play(stage) {
      let reads = 0;
      stage.world.observers.add({ onSend: ({ method }) => void (reads += Number(method === 'Read')) });
      await runJob(stage);
      return `${reads} of 4 splits cross the network`;
    },
    answer: '0 of 4 splits cross the network',
    rule: 'the coordinator runs a map task on a worker that stores its input (lecture 1)',
    bug: 'A worker gets the next task, wherever its input is.',
    patches: inFile('map-reduce/coordinator.ts', { remove: 'local ?? ' }),
    anomaly: '2 of 4 splits cross the network',
    decidedBy: ['coordinator → W1: map 1', 'read split 0'],
  },

  'early-reduce': {
    question:
      'W1 is slow, and is still running its map task. What if the idle workers started to reduce the output that exists so far?',
    whatIf: true,
    async play(stage) {
      slowDown(stage, 'W1', 3);
      await runJob(stage);
      return outputOf(stage);
    },
    answer: 'the output counts 1200 of 1200 words',
    rule: 'reduce tasks begin after all maps have finished, since any map may emit any key (lecture 1)',
    bug: 'Reduce tasks begin when all maps have been handed out.',
    patches: inFile('map-reduce/coordinator.ts', {
      find: 'this.#maps.some(isOpen)',
      replace: 'this.#maps.some((task) => isOpen(task) && task.copies === 0)',
    }),
    anomaly: 'the output counts 675 of 1200 words',
    decidedBy: ['W1: has maps 1', 'coordinator → W4: reduce 0'],
  },

  'many-tasks': {
    question:
      'Four equal workers need 0.35 s. Now W1 runs at a quarter of its speed. What if there were just one map task for each worker, instead of five?',
    whatIf: true,
    system: wordCountWith({ splits: 20 }),
    async play(stage) {
      slowDown(stage, 'W1', 4);
      return `the job takes ${await runJob(stage)} s`;
    },
    answer: 'the job takes 0.61 s',
    rule: 'with many more tasks than workers, faster workers do more of them (lecture 1, load balance)',
    bug: 'The input has four splits, not twenty.',
    playedOn: wordCountWith({}),
    anomaly: 'the job takes 1.33 s',
  },

  straggler: {
    question:
      'W1 is alive, but has flaky hardware, and needs 12 s for a map task that takes others 0.3 s. Does the job have to wait for it?',
    async play(stage) {
      slowDown(stage, 'W1', 40);
      const seconds = await runJob(stage);
      return `${Number(seconds) < 12 ? 'no' : 'yes'}: the job takes ${seconds} s`;
    },
    answer: 'no: the job takes 2.37 s',
    rule: 'the coordinator starts a second copy of the last few tasks (lecture 1, stragglers)',
    bug: 'Every task runs once.',
    patches: inFile('map-reduce/coordinator.ts', { remove: ' ?? straggler' }),
    anomaly: 'yes: the job takes 13.21 s',
    decidedBy: ['coordinator → W3: map 1', 'W1: has maps 1'],
  },

  'map-worker-crashes': {
    question:
      'A worker has completed its map task, and crashes before the reduces have fetched the output. Does the job finish?',
    async play(stage) {
      const job = runJob(stage);
      const worker = await firstReducer(stage);
      stage.begin();
      stage.crash(worker);
      return (await job) === undefined
        ? 'no: the reduces ask the dead worker forever'
        : `yes: ${await outputOf(stage)}`;
    },
    answer: 'yes: the output counts 1200 of 1200 words',
    rule: 'a dead worker’s completed map tasks run again, since their output was on its disk (lecture 1)',
    bug: 'A completed task never runs again.',
    patches: inFile('map-reduce/coordinator.ts', {
      find: 'if (task.doneAt === worker) task.doneAt = null;',
      replace: 'void task;',
    }),
    anomaly: 'no: the reduces ask the dead worker forever',
    decidedBy: ['coordinator → W1: map 0', 'fetch output of map 0 (lost)'],
  },

  'impure-map': {
    question:
      'What if Map were not deterministic, and emitted a random key for each word? A worker crashes in its reduce task. The other reduces have seen the first run of its map task, and this one will see the second.',
    whatIf: true,
    async play(stage) {
      const job = runJob(stage);
      const worker = await firstReducer(stage);
      await stage.sleep(20);
      stage.begin();
      stage.crash(worker);
      await job;
      return outputOf(stage);
    },
    answer: 'the output counts 1200 of 1200 words',
    rule: 'Map and Reduce are pure functions, so a second run gives the same output (lecture 1, fault tolerance)',
    bug: 'Map draws random numbers.',
    patches: inFile('map-reduce/worker.ts', {
      find: "text.split(' ')",
      replace: "text.split(' ').map(() => 'abcd'[Math.floor(Math.random() * 4)])",
    }),
    anomaly: 'the output counts 1192 of 1200 words',
  },

  'reduce-twice': {
    question:
      'A worker is so slow that the coordinator gives its reduce task to a second one. Both finish, and write the same output file. What is in the output?',
    async play(stage) {
      const job = runJob(stage);
      const worker = await firstReducer(stage);
      stage.begin();
      slowDown(stage, worker.spec.name, 100);
      await job;
      await stage.sleep(2_000);
      return outputOf(stage);
    },
    answer: 'the output counts 1200 of 1200 words',
    rule: 'each worker writes a file of its own, and an atomic rename makes one of them the output (lecture 1)',
    bug: 'Workers write straight into the output file.',
    patches: inFile('map-reduce/worker.ts', { find: 'const [file, to] =', replace: 'const [, to, file = to] =' }),
    anomaly: 'the output counts 1500 of 1200 words',
    decidedBy: ['W3 → GFS: rename to out-0', 'a,300 a,300'],
  },
});
