import { type Clause, Contract, type Rule } from '../../base/contract.ts';
import { ALL_LABS } from '../../testkit/contract/all-labs.ts';
import { ON_ONE_MACHINE } from '../../testkit/contract/network.ts';

export const MAPREDUCE: Contract = new Contract('mapreduce', 'MapReduce', [ALL_LABS]);

MAPREDUCE.fault('worker-failure', {
  sentence: 'a worker crashes or stalls at any point; the coordinator never does',
  instructions: ['mapreduce.md#what-to-build', 'The coordinator never crashes.'],
  page: 'MapReduce lab',
});

export const unreliableJobNetwork: Clause = MAPREDUCE.fault('unreliable-network', {
  sentence: 'requests and replies are lost, delayed or duplicated',
  instructions: ['mapreduce.md#steps', 'Cope with lost messages.'],
  weights: ON_ONE_MACHINE,
});

MAPREDUCE.input('inputs', {
  sentence: 'an input may be empty, a reduce task may have no keys, and a key is any word without white space',
  instructions: ['mapreduce.md#rules', 'Inputs may be empty, a reduce task may have no keys'],
});

export const sequentialEquivalence: Rule = MAPREDUCE.rule('sequential-equivalence', {
  kind: 'safety',
  sentence: 'the output files together hold what a sequential run of the application writes',
  instructions: ['mapreduce.md#rules', 'the output files hold exactly the lines that a sequential program would write'],
  paper: 'Dean & Ghemawat 2004, §3.3',
  hint: 'a reduce task misses an intermediate file, or reads one twice; a repeated task appends to an old file; a task is reported before its files are complete; an output line does not have the form "key value"',
});

export const oneReducePerKey: Rule = MAPREDUCE.rule('one-reduce-task-per-key', {
  kind: 'safety',
  sentence: 'all values of a key reach one reduce task: the partition depends on nothing but the key',
  instructions: ['mapreduce.md#what-to-build', 'once for each of its keys, with all values of that key'],
  paper: 'Dean & Ghemawat 2004, §3.1',
  hint: 'the reduce task of a key is not ihash(key) % nReduce; a key is written to two output files, or twice to one',
});

export const reduceAfterMaps: Rule = MAPREDUCE.rule('reduce-after-maps', {
  kind: 'safety',
  sentence: 'no reduce begins before all map tasks have finished',
  instructions: ['mapreduce.md#rules', 'No reduce task begins until all map tasks have finished.'],
  paper: 'lecture 1, details of Figure 1',
  hint: 'reduce tasks start once all map tasks are assigned, rather than finished; a map task that is reported twice is counted twice',
});

export const atomicOutput: Rule = MAPREDUCE.rule('atomic-output', {
  kind: 'safety',
  isMinor: true,
  sentence: 'a partial output file is never visible, even if a worker crashes',
  instructions: ['mapreduce.md#rules', 'A half-written output file is never visible'],
  paper: 'Dean & Ghemawat 2004, §3.3; lecture 1',
  weights: { pages: 'warning' },
  hint: 'mr-out-<n> is written in place, not under a temporary name that is renamed when the file is complete',
});

export const cleanOutput: Rule = MAPREDUCE.rule('clean-output', {
  kind: 'safety',
  isMinor: true,
  sentence: 'when the job is over, all files mr-out-* are output files: mr-out-<number>',
  course: 'the course’s script reads all files mr-out*',
  instructions: ['mapreduce.md#rules', 'only output files have names that begin with `mr-out`'],
  hint: 'the name of an output file has more in it than the number of its reduce task; a temporary or intermediate file whose name begins with mr-out is left behind',
});

export const cleanAfterStraggler: Rule = MAPREDUCE.rule('clean-after-straggler', {
  name: 'clean output after a straggler',
  narrows: cleanOutput,
  kind: 'safety',
  isMinor: true,
  sentence: 'even a stalled or killed worker leaves no file behind whose name begins with mr-out',
  instructions: ['mapreduce.md#rules', 'only output files have names that begin with `mr-out`'],
  weights: { pages: 'warning' },
});

export const stableOutput: Rule = MAPREDUCE.rule('stable-output', {
  kind: 'safety',
  isMinor: true,
  sentence: 'a finished output file does not change, even if a straggler finishes the same task again',
  instructions: ['mapreduce.md#rules', 'a finished one keeps its content'],
  paper: 'lecture 1',
  weights: { pages: 'warning' },
  hint: 'two workers that run the same task write to the same file; a repeated task reads input that the first run has removed',
});

export const exitWhenFinished: Rule = MAPREDUCE.rule('exit-when-finished', {
  kind: 'safety',
  sentence: 'no worker and no coordinator exits before the whole job is finished',
  instructions: ['mapreduce.md#rules', 'workers keep running, until all output is complete'],
  page: 'MapReduce lab, early exit',
  hint: 'an idle worker exits instead of waiting; a task counts as finished when it is assigned, or is counted twice; a worker reports a task before it renames the output',
});

export const processesExit: Rule = MAPREDUCE.rule('processes-exit', {
  kind: 'liveness',
  isMinor: true,
  sentence: 'when the job is finished, the coordinator and all workers exit promptly and without an error',
  course: 'the MapReduce lab asks the workers to exit when the job is finished',
  instructions: ['mapreduce.md#limits', 'Time for idle workers to return after the coordinator has ended'],
  hint: 'done() does not return true after the last reduce task; a worker goes on although the coordinator has told it to exit, or is unreachable',
});

export const jobCompletion: Rule = MAPREDUCE.rule('job-completion', {
  kind: 'liveness',
  sentence: 'a job finishes in about the time that its tasks take, including those that run again',
  course: 'the course’s script limits the time of a job',
  instructions: ['mapreduce.md#limits', 'A job without faults'],
});

export const reExecution: Rule = MAPREDUCE.rule('re-execution', {
  name: 're-execution',
  kind: 'liveness',
  sentence: 'a task that is not completed within ten seconds is given to another worker',
  instructions: ['mapreduce.md#limits', 'Time that a worker gets before its task is reassigned'],
  page: 'MapReduce lab',
  paper: 'Dean & Ghemawat 2004, §3.3',
  hint: 'a task is not reassigned ten seconds after it was assigned; a finished task is not reported, or its report is not counted; idle workers exit while another worker’s task may still fail',
});

export const runOnce: Rule = MAPREDUCE.rule('tasks-run-once', {
  kind: 'performance',
  isMinor: true,
  sentence: 'a task that its worker finishes within ten seconds is not run again',
  instructions: ['mapreduce.md#rules', 'A task that is reported in time runs only once'],
  page: 'MapReduce lab, job count',
  hint: 'the timeout is shorter than ten seconds, or does not count from the assignment; a task is not marked as assigned or as finished',
});

export const parallelMaps: Rule = MAPREDUCE.rule('parallel-maps', {
  kind: 'performance',
  sentence: 'map tasks run on all workers at the same time',
  instructions: ['mapreduce.md#steps', 'Keep several workers busy at once.'],
  page: 'MapReduce lab, map parallelism',
  hint: 'the coordinator waits for one map task to finish before it assigns the next; idle workers sleep for too long, or exit',
});

export const parallelReduces: Rule = MAPREDUCE.rule('parallel-reduces', {
  kind: 'performance',
  sentence: 'reduce tasks run on all workers at the same time',
  instructions: ['mapreduce.md#steps', 'Keep several workers busy at once.'],
  page: 'MapReduce lab, reduce parallelism',
  hint: 'the coordinator waits for one reduce task to finish before it assigns the next; idle workers exit or sleep for too long while the last map tasks run',
});
