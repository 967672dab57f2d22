/** What a hint says about each rule that the lemmas of MapReduce can show to be broken. */
export const MAPREDUCE_ADVICE = {
  'mapreduce.job-completion/rpc-name':
    'an RPC is named after the registered type and its exported method, such as Coordinator.GetTask, which takes the arguments and a pointer to the reply, and returns an error',
  'mapreduce.sequential-equivalence/fresh-reply':
    'use a new reply struct for every RPC: a field whose value is zero is not sent, so it keeps its old value',
  'mapreduce.clean-output':
    'the output of reduce task X is named mr-out-X, and no other file has a name that begins with mr-out',
  'mapreduce.sequential-equivalence/own-files':
    'each task has files of its own: mr-X-Y for map task X and reduce task Y, and mr-out-Y for the output',
  'mapreduce.sequential-equivalence/group-by-key':
    'a reduce task sorts or groups the pairs of all its files by key, and calls the reduce function once for each key',
  'mapreduce.re-execution/keep-inputs':
    'keep a task’s input files until the job is finished: another worker may have to run the task again',
  'mapreduce.re-execution/count-once':
    'ignore the report of a task that is already finished: after a timeout, two workers may report the same task',
  'mapreduce.atomic-output':
    'write to a temporary file whose name does not begin with mr-out, and rename it when it is complete: workers crash, and two may run the same task',
} as const;

/** The rules that a step breaks by what it removes. */
export const PROVABLE_IN_MAPREDUCE: readonly (keyof typeof MAPREDUCE_ADVICE)[] = ['mapreduce.re-execution/keep-inputs'];
