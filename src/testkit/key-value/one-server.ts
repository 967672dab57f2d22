import type { LinkQuality } from '../../harness/faults/link-faults.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Observer } from '../../harness/observer.ts';
import type { World } from '../../harness/world.ts';
import type { KvsrvClerkOptions } from '../../sdk/programs/clerk.ts';
import { everyCallReturns, serverHasTheData } from '../contract/services.ts';
import { observingBeyondCourse } from '../lab-test/checks.ts';
import { evidence, PropertyViolated } from '../lab-test/failure.ts';
import { AnswerLog } from '../servers/answer-log.ts';
import { Cluster } from '../servers/cluster.ts';
import { type Expectation, expectSoon } from './expect-soon.ts';

/** A clerk knows that a version is outdated once it has seen a later one. */
const KNOWN_WITHOUT_ASKING = '"ErrVersion"';

/** A key/value server on one machine and its clients, whichever operations these have. */
export abstract class OneServer extends Cluster {
  abstract readonly history: Expectation['history'] & { readonly completed: number };
  readonly server: SimNode;
  protected readonly answers: AnswerLog;
  #clients = 0;

  constructor(world: World, { program, isReliable }: { program: string; isReliable: boolean }) {
    super(world);
    this.server = world.addNode({ name: 'server', program, options: {} });
    this.answers = new AnswerLog(world, []);
    world.observers.add(this.answers);
    world.observers.add(observingBeyondCourse(world, 'further check', asksServer(world, this.server)));
    world.network.isReliable = isReliable;
    world.boot(this.server);
  }

  /** Boots a node that reaches the server by a clerk of its own. */
  addClient(name: string, program: string): SimNode {
    const options: KvsrvClerkOptions = { server: this.server.id };
    const node = this.world.addNode({ name: `${name} ${this.#clients++}`, program, options, isClient: true });
    this.world.boot(node);
    return node;
  }

  /** Waits for something that clients do and nothing hinders. @throws PropertyViolated when it takes too long. */
  soon<T>(promise: Promise<T>, withinMs?: number): Promise<T> {
    const { world, history } = this;
    return expectSoon(promise, { world, history, answers: this.answers, property: everyCallReturns, withinMs });
  }

  /** Changes how the requests of a client travel. */
  changeRequests(client: SimNode, change: LinkQuality['change']): void {
    this.changeLinks(change, [client], [this.server]);
  }

  /** @throws PropertyViolated when the history so far is not linearizable. */
  abstract expectLinearizable(): void;
}

/** Checks that a client has sent at least one RPC for each operation that has returned. */
function asksServer(world: World, server: SimNode): Observer {
  /** Client → its RPCs, less its operations that have returned. */
  const credits = new Map<SimNode, number>();
  return {
    onSend: ({ from }) => void credits.set(from, (credits.get(from) ?? 0) + 1),
    onReturn(node, method, _args, value) {
      if (node === server || value === KNOWN_WITHOUT_ASKING) return;
      const credit = credits.get(node) ?? 0;
      credits.set(node, Math.max(0, credit - 1));
      if (credit > 0) return;
      throw new PropertyViolated(serverHasTheData, {
        kind: 'returned-without-rpc',
        node: node.spec.name,
        method,
        evidence: [evidence('mistake', { node, event: world.event }, { kind: 'returns-without-rpc', method })],
      });
    },
  };
}
