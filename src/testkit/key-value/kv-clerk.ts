import type { KvOutput } from 'porcupine-ts';
import type { KvHistory, KvInput } from '../../checker/kv-history.ts';
import { wholeValues } from '../../contract/services.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import { PropertyViolated } from '../lab-test/failure.ts';
import { asJson, namedCall } from '../lab-test/observations/calls.ts';
import type { Observation } from '../lab-test/observations/observation.ts';
import { cut } from '../lab-test/observations/queries.ts';
import type { AnswerLog } from '../servers/answer-log.ts';
import type { CommitCheck } from '../servers/commit-check.ts';
import type { OperationEvents } from './kv-evidence.ts';
import type { ServiceRecords } from './service-group.ts';

export type ClerkRecords = ServiceRecords<KvInput, KvOutput>;

/** A submission's clerk in a node of its own. Its calls and their results are recorded in the history. */
export class KvClerk {
  readonly node: SimNode;
  readonly #world: World;
  readonly #history: KvHistory;
  readonly #commits: CommitCheck;
  readonly #answers: AnswerLog;

  constructor(world: World, node: SimNode, { history, commits, answers }: ClerkRecords) {
    this.#world = world;
    this.#history = history;
    this.#commits = commits;
    this.#answers = answers;
    answers.add(node);
    this.node = node;
  }

  async get(key: string): Promise<string> {
    const { call, json } = await this.#perform({ op: 'get', key }, [key]);
    const value: unknown = JSON.parse(json);
    if (typeof value !== 'string') {
      throw new PropertyViolated(wholeValues, {
        kind: 'malformed-result',
        ...namedCall(this.node, 'get', [key]),
        result: cut(json),
        form: 'string',
      });
    }
    this.#history.return(call, value, this.#world.nowMs, this.#takeEvents());
    return value;
  }

  /** The observation that a get of this clerk has returned another value than the expected one. */
  wrongValue(key: string, value: string, expected: string): Observation {
    const get = namedCall(this.node, 'get', [key]);
    return { kind: 'wrong-result', ...get, result: asJson(value), allowed: [asJson(expected)] };
  }

  put(key: string, value: string): Promise<void> {
    return this.#write({ op: 'put', key, value });
  }

  append(key: string, value: string): Promise<void> {
    return this.#write({ op: 'append', key, value });
  }

  async #write(input: KvInput & { value: string }): Promise<void> {
    this.#commits.onCall(this.node);
    const { call } = await this.#perform(input, [input.key, input.value]);
    this.#history.return(call, undefined, this.#world.nowMs, this.#takeEvents());
  }

  #takeEvents(): OperationEvents {
    return { returned: { node: this.node, event: this.#world.event }, answer: this.#answers.takeLatest(this.node) };
  }

  async #perform(input: KvInput, args: readonly string[]): Promise<{ call: number; json: string }> {
    const call = this.#history.call(this.node.spec.name, input, this.#world.nowMs);
    const json = await this.#world.call(this.node, input.op, args);
    // No test crashes a clerk, so only the end of the run can keep an operation from returning.
    return json === undefined ? new Promise(() => {}) : { call, json };
  }
}
