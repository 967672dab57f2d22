import type { RecordedFault, RecordedNode, RunRecord } from '../../../testkit/lab-test/observed-run/run-record.ts';

type Moment = Pick<RecordedFault, 'event' | 'atMs'>;

/** The servers that a tester has made, and the faults that it injects with its labrpc. */
export class NotedCluster {
  readonly nodes: RecordedNode[] = [];
  readonly faults: RecordedFault[] = [];
  readonly stops: RunRecord['stops'][number][] = [];
  /** The name of an end → the network and the server that it leads to. */
  readonly #targets = new Map<string, string>();
  readonly #enabled = new Set<string>();
  /** The targets of a server's ends → the nodes of its group. */
  readonly #groups = new Map<string, number[]>();
  /** The target of an end → its node. */
  readonly #nodesByTarget = new Map<string | undefined, number | undefined>();
  readonly #endsOfServers = new Set<string>();
  /** Node → the ends of its last incarnation, by the nodes that they lead to. */
  readonly #ends = new Map<number, ReadonlyMap<number, string>>();
  readonly #up = new Set<number>();
  /** The nodes that have reached a majority at some time. Until then the tester is setting them up. */
  readonly #joined = new Set<number>();
  /** The number of nodes without Raft that have each name. */
  readonly #counts = new Map<string, number>();
  /** The running servers without Raft → the names of their types, with which those of their RPCs begin. */
  readonly #services = new Map<number, string>();
  #cutOff: readonly number[] = [];
  #changed: Moment | undefined;

  connect(end: string, target: string): void {
    this.#targets.set(end, target);
  }

  enable(end: string, isEnabled: boolean, moment: Moment): void {
    if (this.#changed?.atMs !== moment.atMs) this.settle();
    this.#enabled[isEnabled ? 'add' : 'delete'](end);
    this.#changed = moment;
  }

  /** The nodes that some ends lead to; undefined unless all of them are the tester's. */
  groupOf(ends: readonly string[]): readonly number[] | undefined {
    if (!ends.every((end) => this.#targets.has(end))) return undefined;
    const key = ends.map((end) => this.#targets.get(end)).join();
    const prefix = this.#groups.size === 0 ? '' : `group ${this.#groups.size + 1} `;
    const group =
      this.#groups.get(key) ??
      ends.map((end, me) => {
        const [alias] = /server-\d+-\d+/.exec(this.#targets.get(end) ?? '') ?? [];
        return this.nodes.push({ name: `${prefix}server ${me}`, kind: 'server', ...(alias && { alias }) }) - 1;
      });
    this.#groups.set(key, group);
    for (const [peer, end] of ends.entries()) {
      this.#nodesByTarget.set(this.#targets.get(end), group[peer]);
      this.#endsOfServers.add(end);
    }
    return group;
  }

  /** Where an end leads that the tester has made for a client; undefined for any other end. */
  ofClientEnd(end: string): { to: number | undefined } | undefined {
    const target = this.#endsOfServers.has(end) ? undefined : this.#targets.get(end);
    return target === undefined ? undefined : { to: this.#nodesByTarget.get(target) };
  }

  /** Adds a node without Raft. The first server of a type has no number. */
  addNode({ name, kind }: RecordedNode, type?: string): number {
    const count = this.#counts.get(name) ?? 0;
    const serves = kind === 'server' && type !== undefined;
    this.#counts.set(name, count + 1);
    if (serves) this.#services.set(this.nodes.length, type);
    return this.nodes.push({ name: serves && count === 0 ? name : `${name} ${count}`, kind }) - 1;
  }

  /** A node without Raft has ended. The tester may have killed it, but that is not known. */
  endNode(node: number, moment: Moment): void {
    this.#services.delete(node);
    this.stops.push({ ...moment, node });
  }

  /** The receiver of an RPC that is not Raft's. A server without Raft is known only if no other one has the method. */
  receiverOf(end: string, method: string): number | undefined {
    const fitting = [...this.#services].filter(([, type]) => method.startsWith(`${type}.`));
    return this.#nodesByTarget.get(this.#targets.get(end)) ?? (fitting.length === 1 ? fitting[0]?.[0] : undefined);
  }

  obstacleOf(end: string): 'cut off' | undefined {
    return this.#targets.has(end) && !this.#enabled.has(end) ? 'cut off' : undefined;
  }

  /** @returns whether it is a restart. */
  start(node: number, ends: ReadonlyMap<number, string>, moment: Moment): boolean {
    const isRestart = this.#ends.has(node);
    this.settle();
    this.#ends.set(node, ends);
    this.#up.add(node);
    if (isRestart) this.#add('restart', node, moment);
    this.#changed = moment;
    return isRestart;
  }

  stop(node: number, moment: Moment): void {
    this.settle();
    this.#up.delete(node);
    this.stops.push({ ...moment, node });
    this.#add('crash', node, moment);
  }

  obstacle(from: number, to: number): 'cut off' | 'down' | undefined {
    if (!this.#up.has(to)) return 'down';
    return this.#isOpen(from, to) ? undefined : 'cut off';
  }

  /** Makes faults of the links that have changed together. */
  settle(): void {
    const [moment, before] = [this.#changed, this.#cutOff];
    if (moment === undefined) return;
    this.#changed = undefined;
    this.#cutOff = [...this.#groups.values()].flatMap((group) =>
      group.filter((one) => {
        const reached = group.filter(
          (other) => one === other || (this.#isOpen(one, other) && this.#isOpen(other, one)),
        );
        if (reached.length * 2 > group.length) this.#joined.add(one);
        return reached.length * 2 <= group.length && this.#joined.has(one);
      }),
    );
    for (const node of this.#cutOff) if (!before.includes(node)) this.#add('cut off', node, moment);
    for (const node of before) if (!this.#cutOff.includes(node)) this.#add('reconnect', node, moment);
  }

  #isOpen(from: number, to: number): boolean {
    return this.#enabled.has(this.#ends.get(from)?.get(to) ?? '');
  }

  #add(kind: 'crash' | 'restart' | 'cut off' | 'reconnect', node: number, moment: Moment): void {
    const text = `${kind === 'cut off' ? 'cut off from a majority:' : kind === 'reconnect' ? 'back in a majority:' : kind} ${this.nodes[node]?.name}`;
    const isRepair = kind === 'restart' || kind === 'reconnect';
    this.faults.push({ ...moment, text, kind, groups: [[node]], isRepair, cutOff: this.#cutOff });
  }
}
