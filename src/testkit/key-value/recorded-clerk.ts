import type { KvHistory } from '../../checker/kv-history.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { wholeValues } from '../contract/services.ts';
import { PropertyViolated } from '../lab-test/failure.ts';
import { argsOf } from '../lab-test/observations/anomalies.ts';
import { namedCall, RESULT_FORMS } from '../lab-test/observations/calls.ts';
import { cut } from '../lab-test/observations/queries.ts';
import type { AnswerLog } from '../servers/answer-log.ts';
import type { CommitCheck } from '../servers/commit-check.ts';
import type { OperationEvents } from './kv-evidence.ts';

/** The records that all clerks of a cluster share. */
export interface ServiceRecords<Input, Output> {
  history: KvHistory<Input, Output>;
  answers: AnswerLog;
  /** Absent: the servers have no log. */
  commits?: CommitCheck;
}

/** A submission's clerk in a node of its own. Its calls and their results are recorded in the history. */
export abstract class RecordedClerk<Input extends { op: string; key: string }, Output> {
  readonly node: SimNode;
  readonly #world: World;
  readonly #records: ServiceRecords<Input, Output>;

  constructor(world: World, node: SimNode, records: ServiceRecords<Input, Output>) {
    this.node = node;
    this.#world = world;
    this.#records = records;
    records.answers.add(node);
  }

  /** The operations of all clerks so far. */
  protected get operations(): ReturnType<KvHistory<Input, Output>['operations']> {
    return this.#records.history.operations();
  }

  /** @param form that of the result; undefined if any result will do. @param read turns the result's JSON into the output. */
  protected async perform<Result extends Output>(
    input: Input,
    form: keyof typeof RESULT_FORMS | undefined,
    read: (json: string) => Result,
  ): Promise<Result> {
    const [node, world, args] = [this.node, this.#world, argsOf(input)];
    const { history, answers, commits } = this.#records;
    if (input.op !== 'get') commits?.onCall(node);
    const call = history.call(node.spec.name, input, world.nowMs);
    const json = await world.call(node, input.op, args);
    // No test crashes a clerk, so only the end of the run can keep an operation from returning.
    if (json === undefined) return new Promise(() => {});
    if (form !== undefined && !RESULT_FORMS[form].fits(JSON.parse(json))) {
      const returned = { ...namedCall(node, input.op, args), result: cut(json) };
      throw new PropertyViolated(wholeValues, { kind: 'malformed-result', ...returned, form });
    }
    const output = read(json);
    const events: OperationEvents = { returned: { node, event: world.event }, answer: answers.takeLatest(node) };
    history.return(call, output, world.nowMs, events);
    return output;
  }
}
