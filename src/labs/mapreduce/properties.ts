import type { Property } from '../../testkit/lab-test/failure.ts';

export const sequentialEquivalence: Property = {
  name: 'sequential equivalence',
  kind: 'safety',
  statement:
    'the output files together hold what a sequential run of the application writes (Dean & Ghemawat 2004, §3.3)',
  hint: 'a reduce task misses an intermediate file, or reads one twice; a repeated task appends to an old file; a task is reported before its files are complete; an output line does not have the form "key value"',
};

export const oneReducePerKey: Property = {
  name: 'one reduce task per key',
  kind: 'safety',
  statement:
    'all values of a key reach one reduce task: the partition depends on nothing but the key (Dean & Ghemawat 2004, §3.1)',
  hint: 'the reduce task of a key is not ihash(key) % nReduce; a key is written to two output files, or twice to one',
};

export const reduceAfterMaps: Property = {
  name: 'reduce after maps',
  kind: 'safety',
  statement: 'no reduce begins before all map tasks have finished (lecture 1, details of Figure 1)',
  hint: 'reduce tasks start once all map tasks are assigned, rather than finished; a map task that is reported twice is counted twice',
};

export const atomicOutput: Property = {
  name: 'atomic output',
  kind: 'safety',
  statement: 'a partial output file is never visible, even if a worker crashes (Dean & Ghemawat 2004, §3.3; lecture 1)',
  hint: 'mr-out-<n> is written in place, not under a temporary name that is renamed when the file is complete',
};

export const cleanOutput: Property = {
  name: 'clean output',
  kind: 'safety',
  statement: 'when the job is over, all files mr-out-* are output files: mr-out-<number>',
  hint: 'the name of an output file has more in it than the number of its reduce task; a temporary or intermediate file whose name begins with mr-out is left behind',
};

export const stableOutput: Property = {
  name: 'stable output',
  kind: 'safety',
  statement: 'a finished output file does not change, even if a straggler finishes the same task again (lecture 1)',
  hint: 'two workers that run the same task write to the same file; a repeated task reads input that the first run has removed',
};

export const exitWhenFinished: Property = {
  name: 'exit when finished',
  kind: 'safety',
  statement: 'no worker and no coordinator exits before the whole job is finished (MapReduce lab, early exit)',
  hint: 'an idle worker exits instead of waiting; a task counts as finished when it is assigned, or is counted twice; a worker reports a task before it renames the output',
};

export const processesExit: Property = {
  name: 'processes exit',
  kind: 'liveness',
  statement: 'when the job is finished, the coordinator and all workers exit promptly and without an error',
  hint: 'done() does not return true after the last reduce task; a worker goes on although the coordinator has told it to exit, or is unreachable',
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
  hint: 'a task is not reassigned ten seconds after it was assigned; a finished task is not reported, or its report is not counted; idle workers exit while another worker’s task may still fail',
};

export const runOnce: Property = {
  name: 'tasks run once',
  kind: 'performance',
  statement: 'a task that its worker finishes within ten seconds is not run again (MapReduce lab, job count)',
  hint: 'the timeout is shorter than ten seconds, or does not count from the assignment; a task is not marked as assigned or as finished',
};

export const parallelMaps: Property = {
  name: 'parallel maps',
  kind: 'performance',
  statement: 'map tasks run on all workers at the same time (MapReduce lab, map parallelism)',
  hint: 'the coordinator waits for one map task to finish before it assigns the next; idle workers sleep for too long, or exit',
};

export const parallelReduces: Property = {
  name: 'parallel reduces',
  kind: 'performance',
  statement: 'reduce tasks run on all workers at the same time (MapReduce lab, reduce parallelism)',
  hint: 'the coordinator waits for one reduce task to finish before it assigns the next; idle workers exit or sleep for too long while the last map tasks run',
};
