import type { Property } from '../lab-test/failure.ts';

export const sequentialEquivalence: Property = {
  name: 'sequential equivalence',
  kind: 'safety',
  statement:
    'the output files together hold what a sequential run of the application writes (Dean & Ghemawat 2004, §3.3)',
  hint: 'every reduce task needs its part of every map task, each value once; a line is the key, a space and the result',
};

export const oneReducePerKey: Property = {
  name: 'one reduce task per key',
  kind: 'safety',
  statement:
    'all values of a key reach one reduce task: the partition depends on nothing but the key (Dean & Ghemawat 2004, §3.1)',
  hint: 'use ihash(key) % nReduce on every worker',
};

export const reduceAfterMaps: Property = {
  name: 'reduce after maps',
  kind: 'safety',
  statement: 'no reduce begins before all map tasks have finished (lecture 1, details of Figure 1)',
  hint: 'while map tasks are in progress, give out no reduce task: the worker must wait and ask again',
};

export const atomicOutput: Property = {
  name: 'atomic output',
  kind: 'safety',
  statement: 'a partial output file is never visible, even if a worker crashes (Dean & Ghemawat 2004, §3.3; lecture 1)',
  hint: 'write to a uniquely named temporary file, and rename it to mr-out-<n> when it is complete',
};

export const cleanOutput: Property = {
  name: 'clean output',
  kind: 'safety',
  statement: 'when the job is over, all files mr-out-* are output files: mr-out-<number>',
  hint: 'name temporary and intermediate files so that they do not begin with mr-out: a crash leaves them behind',
};

export const stableOutput: Property = {
  name: 'stable output',
  kind: 'safety',
  statement: 'a finished output file does not change, even if a straggler finishes the same task again (lecture 1)',
  hint: 'two workers may run the same task: each writes a temporary file of its own, and an atomic rename lets one complete file win',
};

export const exitWhenFinished: Property = {
  name: 'exit when finished',
  kind: 'safety',
  statement: 'no worker and no coordinator exits before the whole job is finished (MapReduce lab, early exit)',
  hint: 'having no idle task does not mean that all are finished: a task in progress may fail and need another worker',
};

export const processesExit: Property = {
  name: 'processes exit',
  kind: 'liveness',
  statement: 'when the job is finished, the coordinator and all workers exit promptly and without an error',
  hint: 'done() returns true after the last reduce task; a worker exits when the coordinator tells it to, or is unreachable',
};

export const jobCompletion: Property = {
  name: 'job completion',
  kind: 'liveness',
  statement: 'if no worker fails, a job finishes in about the time that its tasks take',
};

export const reExecution: Property = {
  name: 're-execution',
  kind: 'liveness',
  statement:
    'a task that is not completed within ten seconds is given to another worker (MapReduce lab; Dean & Ghemawat 2004, §3.3)',
  hint: 'record when a task was assigned, and reassign it if it is not reported complete within ten seconds',
};

export const runOnce: Property = {
  name: 'tasks run once',
  kind: 'performance',
  statement: 'a task that its worker finishes within ten seconds is not run again (MapReduce lab, job count)',
  hint: 'reassign a task only if ten seconds have passed since it was assigned and it is still unfinished',
};

export const parallelMaps: Property = {
  name: 'parallel maps',
  kind: 'performance',
  statement: 'map tasks run on all workers at the same time (MapReduce lab, map parallelism)',
  hint: 'the coordinator must not wait for one task to finish before it assigns the next',
};

export const parallelReduces: Property = {
  name: 'parallel reduces',
  kind: 'performance',
  statement: 'reduce tasks run on all workers at the same time (MapReduce lab, reduce parallelism)',
  hint: 'once all maps have finished, assign a reduce task to every worker that asks',
};
