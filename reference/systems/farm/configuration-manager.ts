import type { NodeRuntime, Program } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import { LEASE_MS } from './lease.ts';
import type {
  Configuration,
  ConfigureArgs,
  Decision,
  Evidence,
  LeaseArgs,
  LeaseReply,
  RegionCopy,
  ResumeArgs,
  StepArgs,
  TransactionId,
} from './messages.ts';
import { byTransaction, decide } from './recovery.ts';

export interface FarmManagerOptions {
  machines: readonly number[];
  coordinators: readonly number[];
  /** Node ids by region, the primary first. */
  replicas: readonly (readonly number[])[];
}

const CHECK_MS = 5;
/** Time in ms after which one-sided operations have ended whose issuer has stopped. */
const DRAIN_MS = 1;

interface Member {
  /** Null until the first request for a lease. */
  incarnation: number | null;
  expiresAtMs: number;
  /** False until a recovery has ended what the member had begun before it joined. */
  isAdmitted: boolean;
  /** Functions to call when the member is given up, so that nobody waits for its answer any longer. */
  onDeath: (() => void)[];
}

/** The state that survives a restart of the manager. The paper keeps it in ZooKeeper. */
interface Saved {
  configuration: Configuration;
  complete: Configuration['replicas'];
  members: readonly number[];
  decided: readonly (readonly [TransactionId, boolean])[];
}

/**
 * The configuration manager grants leases, replaces the replicas on machines whose lease has expired, admits machines
 * that come back, and ends the transactions that this interrupts (paper, section 5). Here the manager is one process:
 * while it is down, nobody has a lease.
 */
export class FarmManager {
  readonly #runtime: NodeRuntime<FarmManagerOptions>;
  /** All machines and coordinators that have not been given up. */
  readonly #members = new Map<number, Member>();
  /** Nodes that ask for a lease without being members, with their incarnations. */
  readonly #applicants = new Map<number, number>();
  /** Outcomes that recoveries have decided, for coordinators that have not heard of them. */
  readonly #decided: Map<TransactionId, boolean>;
  #configuration: Configuration;
  /** The replicas that have all data of their region. Others of the configuration wait for their copy. */
  #complete: Configuration['replicas'];
  /** Machines whose memory is out of date, because the others have gone on without them. */
  readonly #outdated = new Set<number>();
  readonly #changedRegions = new Set<number>();
  #isRecovering = false;
  /**
   * The members at the beginning of the recovery under way. A machine that is given up and comes back meanwhile takes no
   * part: its memory may tell of transactions that were decided without it.
   */
  #participants = new Map<number, Member>();

  constructor(runtime: NodeRuntime<FarmManagerOptions>) {
    this.#runtime = runtime;
    const { machines, coordinators, replicas } = runtime.options;
    const text = runtime.persister.readState();
    const saved: Saved =
      text === ''
        ? {
            configuration: { number: 1, replicas },
            complete: replicas,
            members: [...machines, ...coordinators],
            decided: [],
          }
        : JSON.parse(text);
    this.#configuration = saved.configuration;
    this.#complete = saved.complete;
    this.#decided = new Map(saved.decided);
    // A restarted manager does not know how far a recovery has come, so it begins another one with everybody.
    const isAdmitted = text === '';
    const expiresAtMs = performance.now() + 2 * LEASE_MS;
    for (const node of saved.members) {
      this.#members.set(node, { incarnation: null, expiresAtMs, isAdmitted, onDeath: [] });
    }
    if (isAdmitted) this.#save();
    else this.#reconfigure(new Set(replicas.keys()));
    setInterval(() => this.#review(), CHECK_MS);
  }

  readonly rpc = {
    Lease: ({ incarnation }: LeaseArgs, from: number): LeaseReply => ({ isMember: this.#renew(from, incarnation) }),
  };

  #renew(from: number, incarnation: number): boolean {
    const member = this.#members.get(from);
    if (member === undefined || (member.incarnation ?? incarnation) !== incarnation) {
      this.#applicants.set(from, incarnation);
      return false;
    }
    member.incarnation = incarnation;
    member.expiresAtMs = performance.now() + LEASE_MS;
    return member.isAdmitted;
  }

  /** Gives up members whose lease has expired, and admits those that ask for one. */
  #review(): void {
    const given = [...this.#members].filter(([node]) => this.#isLost(node));
    if (given.length === 0 && this.#applicants.size === 0) return;
    const changed = new Set<number>();
    for (const [node] of given) this.#remove(node, changed);
    for (const [node, incarnation] of this.#applicants) {
      // A machine that was not given up has everything in its memory.
      if (!this.#members.has(node)) this.#outdated.add(node);
      else this.#remove(node, changed);
      const expiresAtMs = performance.now() + LEASE_MS;
      this.#members.set(node, { incarnation, expiresAtMs, isAdmitted: false, onDeath: [] });
    }
    this.#applicants.clear();
    this.#reconfigure(changed);
  }

  /**
   * Tells whether a member has to be given up. A region's last replicas are not: their memory holds the only copy, and
   * survives a power cut, so the region waits for them.
   */
  #isLost(node: number): boolean {
    if (this.#isPresent(node)) return false;
    return this.#complete.every((nodes) => !nodes.includes(node) || nodes.some((other) => this.#isPresent(other)));
  }

  #isPresent(node: number): boolean {
    return (this.#members.get(node)?.expiresAtMs ?? 0) > performance.now() || this.#applicants.has(node);
  }

  #remove(node: number, changed: Set<number>): void {
    for (const giveUp of this.#members.get(node)?.onDeath ?? []) giveUp();
    this.#members.delete(node);
    for (const [region, nodes] of this.#configuration.replicas.entries()) if (nodes.includes(node)) changed.add(region);
  }

  /** Begins a new configuration of the present members, in which every region has as many replicas as before, if it can. */
  #reconfigure(changed: ReadonlySet<number>): void {
    const { machines, replicas } = this.#runtime.options;
    this.#complete = this.#complete.map((nodes) => nodes.filter((node) => this.#members.has(node)));
    const next = this.#complete.map((nodes) => [...nodes]);
    const regionsOf = (node: number) => next.filter((nodes) => nodes.includes(node)).length;
    for (const [region, nodes] of next.entries()) {
      while (nodes.length < (replicas[region]?.length ?? 0)) {
        const free = machines.filter((node) => this.#members.has(node) && !nodes.includes(node));
        if (free.length === 0) break;
        nodes.push(free.reduce((least, node) => (regionsOf(node) < regionsOf(least) ? node : least)));
      }
      if (changed.has(region) || nodes.join() !== this.#configuration.replicas[region]?.join()) {
        this.#changedRegions.add(region);
      }
    }
    this.#configuration = { number: this.#configuration.number + 1, replicas: next };
    this.#save();
    if (!this.#isRecovering) void this.#recover();
  }

  #save(): void {
    const saved: Saved = {
      configuration: this.#configuration,
      complete: this.#complete,
      members: [...this.#members.keys()],
      decided: [...this.#decided],
    };
    this.#runtime.persister.saveState(JSON.stringify(saved));
  }

  /** Repeats the recovery until nobody has left or joined during it. */
  async #recover(): Promise<void> {
    this.#isRecovering = true;
    let number: number;
    do {
      number = this.#configuration.number;
      await this.#recoverOnce();
    } while (number !== this.#configuration.number);
    this.#changedRegions.clear();
    for (const member of this.#members.values()) member.isAdmitted = true;
    for (const tx of this.#decided.keys()) if (this.#members.has(coordinatorOf(tx))) this.#decided.delete(tx);
    this.#save();
    this.#isRecovering = false;
  }

  async #recoverOnce(): Promise<void> {
    this.#participants = new Map(this.#members);
    const configuration = this.#configuration;
    const changedRegions = [...this.#changedRegions];
    const joining = [...this.#members].filter(([, { isAdmitted }]) => !isAdmitted).map(([node]) => node);
    const machines = this.#runtime.options.machines.filter((node) => this.#members.has(node));
    const configure: ConfigureArgs = { configuration, changedRegions, joining };
    await this.#callAll([...this.#participants.keys()], 'Configure', configure);
    await new Promise((resolve) => setTimeout(resolve, DRAIN_MS));
    // Only now does nobody read any more what an earlier configuration had on these machines.
    const outdated = machines.filter((node) => this.#outdated.has(node));
    await this.#callAll(outdated, 'Forget', { number: configuration.number });
    for (const node of outdated) if (this.#takesPart(node)) this.#outdated.delete(node);

    const evidence = (await this.#callAll<Evidence[]>(machines, 'Drain', { number: configuration.number })).flat();
    const isInterrupted = ({ tx, regions }: Evidence) =>
      !this.#members.has(coordinatorOf(tx)) ||
      joining.includes(coordinatorOf(tx)) ||
      regions.some((region) => changedRegions.includes(region));
    const interrupted = evidence.filter(isInterrupted);
    for (const [tx, isCommitted] of decide(interrupted)) {
      if (!this.#decided.has(tx)) this.#decided.set(tx, isCommitted);
    }
    this.#save();
    await this.#end(interrupted, configuration);
    if (!(await this.#copyRegions(configuration))) return;

    const committed = [...this.#decided].filter(([, isCommitted]) => isCommitted).map(([tx]) => tx);
    const resume: ResumeArgs = { configuration, committed };
    const coordinators = this.#runtime.options.coordinators.filter((node) => this.#members.has(node));
    await this.#callAll(coordinators, 'Resume', resume);
  }

  /** Tells every replica the outcome of the interrupted transactions, with the values written there. */
  async #end(evidence: readonly Evidence[], { number, replicas }: Configuration): Promise<void> {
    const decisions = new Map<number, readonly Decision[]>();
    for (const [tx, known] of byTransaction(evidence)) {
      // A replica truncates a transaction only after all replicas have it, so there is nothing to do.
      if (known.every(({ vote }) => vote === 'truncated')) continue;
      const isCommitted = this.#decided.get(tx) === true;
      for (const region of known[0]?.regions ?? []) {
        const writes = known.find((each) => each.region === region && each.writes.length > 0)?.writes ?? [];
        for (const node of replicas[region] ?? []) {
          decisions.set(node, [...(decisions.get(node) ?? []), { tx, isCommitted, writes }]);
        }
      }
    }
    await Promise.all(
      [...decisions].map(([node, each]) => this.#callAll([node], 'Decide', { number, decisions: each })),
    );
  }

  /**
   * Gives every new replica the data of its region, while nobody writes there.
   *
   * @returns false when a new configuration has begun, which makes the copies anew.
   */
  async #copyRegions(configuration: Configuration): Promise<boolean> {
    const copies = configuration.replicas.map(async (nodes, region) => {
      const complete = this.#complete[region] ?? [];
      const added = nodes.filter((node) => !complete.includes(node));
      if (added.length === 0) return;
      const step: StepArgs = { number: configuration.number, region };
      const [objects] = await this.#callAll<RegionCopy>(complete.slice(0, 1), 'CopyRegion', step);
      if (objects !== undefined) await this.#callAll(added, 'InstallRegion', { ...step, objects });
    });
    await Promise.all(copies);
    if (configuration !== this.#configuration) return false;
    this.#complete = configuration.replicas;
    return true;
  }

  /** Tells whether a node has been a member since the recovery began, without having been given up in between. */
  #takesPart(node: number): boolean {
    return this.#members.has(node) && this.#members.get(node) === this.#participants.get(node);
  }

  /** Calls those who take part, each until it answers or is given up, and returns the replies. */
  async #callAll<Reply>(nodes: readonly number[], method: string, args: unknown): Promise<Reply[]> {
    const replies = await Promise.all(
      nodes.map(async (node) => {
        const member = this.#participants.get(node);
        if (member === undefined || !this.#takesPart(node)) return undefined;
        return await new Promise<Reply | undefined>((resolve) => {
          const giveUp = () => resolve(undefined);
          member.onDeath.push(giveUp);
          void callUntilAnswered<Reply>(this.#runtime, node, method, args).then((reply) => {
            member.onDeath.splice(member.onDeath.indexOf(giveUp), 1);
            resolve(reply);
          });
        });
      }),
    );
    return replies.filter((reply) => reply !== undefined);
  }
}

function coordinatorOf(tx: TransactionId): number {
  return Number.parseInt(tx, 10);
}

export function farmManager(runtime: NodeRuntime<FarmManagerOptions>): Program {
  const manager = new FarmManager(runtime);
  return {
    onRpc: (method, args, from) => manager.rpc[method as keyof FarmManager['rpc']](args as LeaseArgs, from),
    onCall: () => null,
  };
}
