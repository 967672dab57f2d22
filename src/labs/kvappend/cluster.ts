import { KvHistory, type KvInput } from '../../checker/kv-history.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { OperationEvents } from '../../testkit/key-value/kv-evidence.ts';
import { OneServer } from '../../testkit/key-value/one-server.ts';
import { namedCall } from '../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import { oneAtATime } from './contract.ts';
import { expectAppendsLinearizable } from './expect-linearizable.ts';

/** A submission's clerk. Its results go into the history, which judges them. */
export interface AppendClerk {
  readonly node: SimNode;
  get(key: string): Promise<unknown>;
  put(key: string, value: string): Promise<unknown>;
  append(key: string, value: string): Promise<unknown>;
}

/** The one server, and its clients (Go: `kvsrv/config.go`). */
export class KvappendCluster extends OneServer {
  readonly history = new KvHistory();
  readonly #hasLimit: boolean;

  /** @param options.hasLimit false if those who call a clerk limit its time. */
  constructor(world: World, { isReliable, hasLimit = true }: { isReliable: boolean; hasLimit?: boolean }) {
    super(world, { program: 'kvappend', isReliable });
    this.#hasLimit = hasLimit;
  }

  clerk(): AppendClerk {
    const node = this.addClient('clerk', 'kvappendClerk');
    this.answers.add(node);
    return {
      node,
      get: (key) => this.#perform(node, { op: 'get', key }),
      put: (key, value) => this.#perform(node, { op: 'put', key, value }),
      append: (key, value) => this.#perform(node, { op: 'append', key, value }),
    };
  }

  expectLinearizable(): void {
    expectAppendsLinearizable(this.history.operations());
  }

  async #perform(node: SimNode, input: KvInput): Promise<unknown> {
    const { world, history } = this;
    const call = history.call(node.spec.name, input, world.nowMs);
    const args = input.op === 'get' ? [input.key] : [input.key, input.value];
    const answer = world.call(node, input.op, args);
    const json = (await (this.#hasLimit ? this.soon(answer) : answer)) ?? 'null';
    const output: unknown = input.op === 'put' ? undefined : JSON.parse(json);
    if (output !== undefined && typeof output !== 'string') {
      this.fail(oneAtATime, {
        kind: 'malformed-result',
        ...namedCall(node, input.op, args),
        result: cut(json),
        form: 'string',
      });
    }
    const events: OperationEvents = { returned: { node, event: world.event }, answer: this.answers.takeLatest(node) };
    history.return(call, output, world.nowMs, events);
    return output;
  }
}
