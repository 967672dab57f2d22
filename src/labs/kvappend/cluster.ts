import { accept, type KvOutput, kvModel, type Model, reject } from 'porcupine-ts';
import { checkLinearizable, shortestIllegalPast } from '../../checker/check-linearizable.ts';
import { KvHistory, type KvInput, type KvOperation } from '../../checker/kv-history.ts';
import { wrongRead } from '../../checker/wrong-read.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { OperationEvents } from '../../testkit/key-value/kv-evidence.ts';
import { OneServer } from '../../testkit/key-value/one-server.ts';
import { evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { Inconclusive } from '../../testkit/lab-test/inconclusive.ts';
import { anomalyIn, showEnd, showOperation } from '../../testkit/lab-test/observations/anomalies.ts';
import { namedCall } from '../../testkit/lab-test/observations/calls.ts';
import { cut } from '../../testkit/lab-test/observations/queries.ts';
import { remark } from '../../testkit/lab-test/remarks.ts';
import { oneAtATime } from './contract.ts';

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

/** People do not read more operations than this. */
const SHOWN_MAX = 6;

/** A store whose appends return the old value. These outputs leave the search few orders to try. */
const MODEL: Model<string, KvInput, KvOutput> = {
  name: 'kv with old values',
  init: kvModel.init,
  step(state, input, output) {
    if (output !== undefined && output !== state) return reject(`the value is ${showEnd(state)}`);
    if (input.op === 'get') return accept(state);
    return accept(input.op === 'put' ? input.value : state + input.value);
  },
  partitionKey: ({ key }) => key,
  stateKey: (state) => state,
};

/** @throws PropertyViolated when the history is not linearizable, and Inconclusive when the checker cannot tell. */
function expectAppendsLinearizable(operations: readonly KvOperation[]): void {
  const verdict = checkLinearizable(MODEL, operations);
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown')
    throw new Inconclusive(oneAtATime, { kind: 'undecided-history', reason: verdict.reason });
  const { wrong, others } = shortestIllegalPast(MODEL, operations);
  const seen = [...others.filter(({ returnAt }) => returnAt !== undefined), wrong];
  const { op, key } = wrong.input;
  const shown = seen.filter(({ input }) => input.key === key).slice(-SHOWN_MAX);
  const { answer, returned } = wrong.metadata as OperationEvents;
  const output = wrong.output ?? '';
  const hasOwnText = wrong.input.op === 'append' && wrong.input.value !== '' && output.includes(wrong.input.value);
  const own = wrongRead(operations, wrong);
  // Only a later value tells whether a retry was executed again, or has only got the wrong reply.
  const last = operations.findLast(({ input, output }) => input.key === key && output?.includes(wrong.output ?? ''));
  const later = last && wrongRead(operations, last);
  const proved = later?.kind === 'twice' ? later : own;
  const anomaly = proved?.kind ?? (hasOwnText ? 'own-text' : 'no-order');
  const all = new Set([...shown, proved?.write, proved?.read]);
  throw new PropertyViolated(oneAtATime, {
    ...anomalyIn(
      operations.filter((operation) => all.has(operation)),
      anomaly,
      proved?.read.input.op,
    ),
    remarks: [remark({ kind: 'first-impossible', operation: showOperation(wrong) })],
    evidence: [
      evidence('mistake', answer ?? returned, {
        kind: 'answers-with-value',
        op,
        client: String(wrong.clientId),
        value: showEnd(output),
      }),
    ],
  });
}
