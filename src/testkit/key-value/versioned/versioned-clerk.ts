import type { PutAnswer, VersionedKvInput, VersionedKvOutput, VersionedValue } from 'porcupine-ts';
import type { KvHistory } from '../../../checker/kv-history.ts';
import { wholeValues } from '../../../contract/services.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { World } from '../../../harness/world.ts';
import type { GetResult } from '../../../sdk/kvsrv.ts';
import { background } from '../../lab-test/background.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';
import { isWhole } from '../../lab-test/is-whole.ts';
import { namedCall } from '../../lab-test/observations/calls.ts';
import { cut } from '../../lab-test/observations/queries.ts';
import type { AnswerLog } from '../../servers/answer-log.ts';
import type { CommitCheck } from '../../servers/commit-check.ts';
import type { OperationEvents } from '../kv-evidence.ts';

export type VersionedHistory = KvHistory<VersionedKvInput, VersionedKvOutput>;

/** The records that all clerks of a cluster share. */
export interface VersionedRecords {
  history: VersionedHistory;
  answers: AnswerLog;
  /** Absent: the servers have no log. */
  commits?: CommitCheck;
}

const PUT_ANSWERS: readonly unknown[] = ['OK', 'ErrNoKey', 'ErrVersion', 'ErrMaybe'] satisfies PutAnswer[];

/** A submission's clerk in a node of its own. Its calls and their results are recorded in the history. */
export class VersionedClerk {
  readonly node: SimNode;
  readonly #world: World;
  readonly #history: VersionedHistory;
  readonly #answers: AnswerLog;
  readonly #commits: CommitCheck | undefined;

  constructor(world: World, node: SimNode, records: VersionedRecords) {
    this.#world = world;
    this.#history = records.history;
    this.#answers = records.answers;
    this.#commits = records.commits;
    this.#answers.add(node);
    this.node = node;
  }

  /** The key's value; version 0 says that there is no such key. */
  get(key: string): Promise<VersionedValue> {
    return this.#perform({ op: 'get', key }, [key], (result) => valueIn(result as GetResult | null));
  }

  put(key: string, value: string, version: number): Promise<PutAnswer> {
    this.#commits?.onCall(this.node);
    return this.#perform({ op: 'put', key, value, version }, [key, value, version], (result) =>
      PUT_ANSWERS.includes(result) ? (result as PutAnswer) : undefined,
    );
  }

  /** Reads a key, and tries once to replace the version that it found. */
  async overwrite(key: string, value: string): Promise<PutAnswer> {
    return this.put(key, value, (await this.get(key)).version);
  }

  /** Drivers do something else before they await an operation. @param read undefined when the result makes no sense. */
  #perform<Output extends VersionedKvOutput>(
    input: VersionedKvInput,
    args: readonly unknown[],
    read: (result: unknown) => Output | undefined,
  ): Promise<Output> {
    return background(this.#record(input, args, read));
  }

  async #record<Output extends VersionedKvOutput>(
    input: VersionedKvInput,
    args: readonly unknown[],
    read: (result: unknown) => Output | undefined,
  ): Promise<Output> {
    const call = this.#history.call(this.node.spec.name, input, this.#world.nowMs);
    const json = await this.#world.call(this.node, input.op, args);
    // No test crashes a clerk, so only the end of the run can keep an operation from returning.
    if (json === undefined) return new Promise(() => {});
    const output = read(JSON.parse(json));
    if (output === undefined) {
      throw new PropertyViolated(wholeValues, {
        kind: 'malformed-result',
        ...namedCall(this.node, input.op, args),
        result: cut(json),
        form: input.op === 'get' ? 'versioned value' : 'put answer',
      });
    }
    const events: OperationEvents = {
      returned: { node: this.node, event: this.#world.event },
      answer: this.#answers.takeLatest(this.node),
    };
    this.#history.return(call, output, this.#world.nowMs, events);
    return output;
  }
}

function valueIn(result: GetResult | null): VersionedValue | undefined {
  if (result?.err === 'ErrNoKey') return { value: '', version: 0 };
  const { value, version, err } = result ?? {};
  return err === 'OK' && typeof value === 'string' && isWhole(version) && version > 0 ? { value, version } : undefined;
}
