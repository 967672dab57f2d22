import type { FaultInjector } from '../../harness/faults/injector.ts';
import type { MessagePredicate } from '../../harness/network/interceptor.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Message, MessageFilter } from '../../sdk/scenario.ts';
import { idsOf } from '../../testkit/servers/cluster.ts';
import { expectFields, expectValue, type Fields } from '../mistake.ts';
import type { Driver } from './driver.ts';
import type { Handles } from './handles.ts';

const FIELDS: Fields<MessageFilter> = {
  kind: ["'request' or 'reply'", (value) => value === 'request' || value === 'reply'],
  from: ['a node or an array of nodes', (value) => value instanceof Object],
  to: ['a node or an array of nodes', (value) => value instanceof Object],
  method: ['a string', (value) => typeof value === 'string'],
  containing: ['a string', (value) => typeof value === 'string'],
  where: ['a function', (value) => typeof value === 'function'],
  count: ['a whole number from 1 on', (value) => Number.isInteger(value) && Number(value) > 0],
};

interface Ends {
  from: SimNode[] | undefined;
  to: SimNode[] | undefined;
}

interface AddedFilter {
  messages: Message[];
  end(): void;
  obstacle(among: readonly SimNode[]): string | undefined;
  stopsAllRequests(sender: SimNode, receiver: SimNode): boolean;
  holdsMessageOf(node: SimNode): boolean;
}

/** The calls of `drop` and `hold` in a run. */
export class MessageFilters {
  readonly #driver: Driver;
  readonly #handles: Handles;
  readonly #faults: FaultInjector;
  readonly #added: AddedFilter[] = [];

  constructor(driver: Driver, handles: Handles, faults: FaultInjector) {
    this.#driver = driver;
    this.#handles = handles;
    this.#faults = faults;
  }

  add(action: 'drop' | 'hold', filter: MessageFilter): AddedFilter {
    expectFields(filter, FIELDS);
    const [from, to] = [filter.from, filter.to].map((end) => end && this.#handles.nodesOf([end].flat()));
    const { interceptor } = this.#driver.world.network;
    const messages: Message[] = [];
    const id = interceptor.addFilter(
      action === 'hold' ? 'delay' : action,
      this.#catcher(filter, { from, to }, messages),
    );
    const words = describe(filter, { from, to });
    const fault = { kind: 'filter', id, action, messages: words, nodes: idsOf(from ?? to ?? []) } as const;
    this.#faults.inject({ ...fault, isOn: true });
    const covers = (sender: SimNode, receiver: SimNode): boolean =>
      interceptor.isFiltering(id) &&
      sender !== receiver &&
      (from?.includes(sender) ?? true) &&
      (to?.includes(receiver) ?? true);
    const isSelective = (filter.method ?? filter.containing ?? filter.where ?? filter.count) !== undefined;
    let hasEnded = false;
    const added: AddedFilter = {
      messages,
      end: () => {
        if (!hasEnded) this.#faults.inject({ ...fault, isOn: false });
        hasEnded = true;
      },
      stopsAllRequests: (sender, receiver) => !isSelective && filter.kind !== 'reply' && covers(sender, receiver),
      holdsMessageOf: (node) =>
        action === 'hold' &&
        interceptor.isFiltering(id) &&
        messages.some((message) => [message.from, message.to].includes(this.#handles.of(node))),
      obstacle: (among) => {
        const isSpent = action === 'drop' && messages.length === filter.count;
        const isInTheWay = among.some((sender) => among.some((receiver) => covers(sender, receiver)));
        return isInTheWay && messages.length > 0 && !isSpent ? `the scenario ${action}s ${words}` : undefined;
      },
    };
    this.#added.push(added);
    return added;
  }

  endAll(): void {
    for (const { end } of this.#added) end();
  }

  /** Names a filter that has caught something, and may catch messages between these nodes. */
  obstacle(among: readonly SimNode[] = this.#driver.world.nodes): string | undefined {
    return this.#added.map(({ obstacle }) => obstacle(among)).find(Boolean);
  }

  /** Tells whether no request of a server reaches any of its peers. */
  isMuted(server: SimNode, peers: readonly SimNode[]): boolean {
    return peers.every((peer) => peer === server || this.#added.some((each) => each.stopsAllRequests(server, peer)));
  }

  holdsMessageOf(node: SimNode): boolean {
    return this.#added.some((each) => each.holdsMessageOf(node));
  }

  #catcher(filter: MessageFilter, ends: Ends, caught: Message[]): MessagePredicate {
    const { kind, method, containing = '', where = () => true, count } = filter;
    const text = JSON.stringify(containing).slice(1, -1);
    return (rpc, direction, json) => {
      const [from, to] = direction === 'request' ? [rpc.from, rpc.to] : [rpc.to, rpc.from];
      if (caught.length === count || (kind ?? direction) !== direction) return false;
      if (ends.from?.includes(from) === false || ends.to?.includes(to) === false) return false;
      if (method !== undefined && withoutType(method).toLowerCase() !== withoutType(rpc.method).toLowerCase())
        return false;
      if (!json.includes(text) && !rpc.args.includes(text)) return false;
      const message = this.#driver.strict<Message>('a message', {
        kind: direction,
        from: this.#handles.of(from),
        to: this.#handles.of(to),
        method: withoutType(rpc.method),
        get body(): unknown {
          return JSON.parse(json || 'null');
        },
      });
      const isChosen = this.#driver.withinStep(() => {
        const answer: unknown = where(message);
        expectValue(!(answer instanceof Promise), "true or false from 'where'", answer);
        return Boolean(answer);
      });
      if (isChosen) caught.push(message);
      return isChosen;
    };
  }
}

/** In Go, a method is called `Raft.AppendEntries`. */
function withoutType(method: string): string {
  return method.slice(method.lastIndexOf('.') + 1);
}

function describe({ kind, method, containing, where, count }: MessageFilter, { from, to }: Ends): string {
  const names = (nodes: readonly SimNode[]): string => nodes.map(({ spec }) => spec.name).join(', ');
  const noun = kind ?? 'message';
  const words = [
    count && (count === 1 ? 'the next' : `the next ${count}`),
    where && 'chosen',
    method,
    count === 1 ? noun : noun === 'reply' ? 'replies' : `${noun}s`,
    from && `from ${names(from)}`,
    to && `to ${names(to)}`,
    containing && `about ${JSON.stringify(containing)}`,
  ];
  return words.filter(Boolean).join(' ');
}
