import { orElse } from '../../../base/or-else.ts';
import type { Rpc } from '../../../harness/network/rpc.ts';
import { EFFECT } from '../../../harness/nodes/effects/format.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { RaftState } from '../../../sdk/raft.ts';
import { contentsOf } from './contents.ts';
import { namedMethod, type RaftMethod } from './paper-names.ts';

const ROLE = new RegExp(`^${EFFECT.role}(\\d+)\\t([01])$`, 'gm');
/** A program can invent any number of messages. */
const SHAPES_MAX = 256;

interface Shape {
  /** Equal for the requests of one kind. */
  key: string;
  hasList: boolean;
  hasEntries: boolean;
  hasData: boolean;
}

/**
 * Tells which of the paper's RPCs a request is, from its sender's role and the types of its values. The first request of a
 * shape decides. `MessageReader` learns more, but only from whole steps, which is too late for a filter.
 */
export class RaftMethods implements Observer {
  readonly #world: { readonly stepEffects: string };
  readonly #groups: readonly (readonly SimNode[])[];
  readonly #roles = new Map<SimNode, RaftState>();
  readonly #formerLeaders = new Set<SimNode>();
  readonly #byShape = new Map<string, RaftMethod | undefined>();
  readonly #byRpc = new WeakMap<Rpc, RaftMethod | undefined>();
  #hasSent = false;
  #hasVotes = false;
  /** Some servers begin in term 1, and some start an election at once. */
  #firstTerm: number | undefined;

  constructor(world: { readonly stepEffects: string }, groups: readonly (readonly SimNode[])[]) {
    this.#world = world;
    this.#groups = groups;
  }

  /** Undefined for any other RPC, such as a pre-vote. */
  of(rpc: Rpc): RaftMethod | undefined {
    if (!this.#byRpc.has(rpc)) this.#byRpc.set(rpc, this.#read(rpc));
    return this.#byRpc.get(rpc);
  }

  onSend(rpc: Rpc): void {
    this.of(rpc);
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    this.#firstTerm ??= this.#hasSent ? 0 : term;
    this.#roles.set(node, { term, isLeader });
    if (isLeader) this.#formerLeaders.add(node);
  }

  #read(rpc: Rpc): RaftMethod | undefined {
    if (!this.#groups.some((group) => group.includes(rpc.from) && group.includes(rpc.to))) return undefined;
    this.#hasSent = true;
    const method = namedMethod(rpc.method) ?? this.#byContent(rpc);
    this.#hasVotes ||= method === 'RequestVote';
    return method;
  }

  #byContent({ from, method, args }: Rpc): RaftMethod | undefined {
    const shape = shapeOf(args);
    // A server reports its role at the end of a step, after the first messages in that role.
    const [, term, leads] = [...this.#world.stepEffects.matchAll(ROLE)].at(-1) ?? [];
    const role = term === undefined ? this.#roles.get(from) : { term: Number(term), isLeader: leads === '1' };
    // One struct may serve for all messages.
    const key = `${method} ${shape.key} ${shape.hasList && role?.isLeader}`;
    if (!this.#byShape.has(key) && this.#byShape.size < SHAPES_MAX)
      this.#byShape.set(key, this.#decide(from, shape, role));
    return this.#byShape.get(key);
  }

  /** @param role undefined if the server's `getState` is async. */
  #decide(
    sender: SimNode,
    { hasList, hasEntries, hasData }: Shape,
    role: RaftState | undefined,
  ): RaftMethod | undefined {
    const isLate = this.#formerLeaders.has(sender) && (hasList || hasData);
    if (role === undefined ? this.#hasVotes : role.isLeader || isLate)
      return hasData && !hasEntries && sender.disk.snapshot !== '' ? 'InstallSnapshot' : 'AppendEntries';
    // A pre-vote comes before its sender has raised its term.
    return !this.#hasVotes && (role === undefined || role.term > (this.#firstTerm ?? 0)) ? 'RequestVote' : undefined;
  }
}

function shapeOf(args: string): Shape {
  const value: unknown = orElse(() => JSON.parse(args), undefined);
  const { shape, lists, others, hasData } = contentsOf(value instanceof Object ? value : { value });
  // Go writes an empty list as null.
  const hasList = lists.length > 0 || [...others.values()].includes(null);
  return {
    key: `${shape} ${hasList} ${hasData}`,
    hasList,
    hasEntries: lists.some(({ length }) => length > 0),
    hasData,
  };
}
