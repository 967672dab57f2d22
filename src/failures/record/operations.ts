import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { TextId } from '../../testkit/lab-test/observed-run/run-record.ts';

/** An operation of a client, from the call of its clerk to the return; or a task of a worker of MapReduce. */
export interface Operation {
  node: number;
  /** `append`, or `map`. */
  method: string;
  /** JSON: the list of arguments, or the task's name. */
  args: TextId;
  /** The event of the call. */
  call: number;
  /** The event of the return; absent: the run ended first. */
  end?: number;
  value?: TextId;
}

/** The operations of each client and worker, in the order of their calls. */
export function operationsOf(run: RecordedRun): ReadonlyMap<number, readonly Operation[]> {
  const operations = new Map<number, Operation[]>();
  const begin = (operation: Operation) => {
    const own = operations.get(operation.node);
    if (own === undefined) operations.set(operation.node, [operation]);
    else own.push(operation);
  };
  const end = (node: number, ended: Partial<Operation>, isIt: (operation: Operation) => boolean) => {
    const operation = operations.get(node)?.findLast((candidate) => candidate.end === undefined && isIt(candidate));
    if (operation !== undefined) Object.assign(operation, ended);
  };
  for (const { event, node, call, returns = [], observes = [] } of run.record.steps) {
    if (run.isClient(node)) {
      if (call !== undefined) begin({ node, method: call.method, args: call.args, call: event });
      for (const { calledAt, value } of returns) end(node, { end: event, value }, (made) => made.call === calledAt);
    }
    for (const { topic, value } of observes) {
      const [, method, moment] = /^(map|reduce)-(begin|end)$/.exec(topic) ?? [];
      if (method === undefined) continue;
      if (moment === 'begin') begin({ node, method, args: value, call: event });
      else end(node, { end: event }, (task) => task.args === value);
    }
  }
  return operations;
}
