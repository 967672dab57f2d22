import type { Rpc } from '../../../harness/network/rpc.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import { type Clock, evidence } from '../../lab-test/evidence.ts';
import { PropertyViolated } from '../../lab-test/failure.ts';
import { knownOutcome } from './properties.ts';

/** The messages of a clerk since its last operation returned. */
interface Attempts {
  requests: number;
  readonly methods: Set<string>;
  isRefused: boolean;
  last?: { rpc: Rpc; event: number; value: string };
}

const REFUSAL = /"Err(Version|Maybe)"/;

/**
 * A put returns ErrMaybe only if it was sent twice, and refused for its version. ErrMaybe fits every history, so no
 * checker minds it. Replies are judged only once a refusal has shown that they name their errors as the lab does.
 */
export class MaybeCheck implements Observer {
  readonly #clock: Clock;
  readonly #servers: readonly SimNode[];
  readonly #clerks = new Map<SimNode, Attempts>();
  #isReadable = false;

  constructor(clock: Clock, servers: readonly SimNode[]) {
    this.#clock = clock;
    this.#servers = servers;
  }

  onSend({ from, method }: Rpc): void {
    if (this.#servers.includes(from)) return;
    const attempts = this.#clerks.get(from) ?? { requests: 0, methods: new Set(), isRefused: false };
    this.#clerks.set(from, attempts);
    attempts.requests++;
    attempts.methods.add(method);
  }

  onReply(rpc: Rpc, value: string): void {
    const attempts = this.#clerks.get(rpc.from);
    if (attempts === undefined) return;
    attempts.last = { rpc, event: this.#clock.event, value };
    if (!REFUSAL.test(value)) return;
    attempts.isRefused = true;
    this.#isReadable = true;
  }

  onReturn(node: SimNode, _method: string, _args: string, value: string): void {
    const attempts = this.#clerks.get(node);
    if (attempts === undefined) return;
    this.#clerks.delete(node);
    if (value !== '"ErrMaybe"') return;
    const { requests, methods, isRefused, last } = attempts;
    // A clerk may find out by a get that the version has moved on.
    const isUnrefused = this.#isReadable && !isRefused && methods.size === 1;
    if (requests > 1 && !isUnrefused) return;
    const why = requests > 1 ? 'no server replied with ErrVersion' : 'its clerk sent it only once';
    const reply = last && evidence('before', { node: last.rpc.to, event: last.event }, `replies to ${node.spec.name}`);
    throw new PropertyViolated(knownOutcome, {
      message: `a put returned ErrMaybe, although ${why}`,
      expected: 'the clerk retries until a server answers, and changes only an ErrVersion for a retry into ErrMaybe',
      actual: `ErrMaybe; ${last === undefined ? 'there was no reply' : `the last reply was ${last.value.slice(0, 200)}`}`,
      evidence: [
        ...(reply === undefined ? [] : [reply]),
        evidence('mistake', { node, event: this.#clock.event }, 'returns ErrMaybe from put'),
      ],
    });
  }
}
