import { known } from '../../base/assert.ts';
import { groupsOf } from '../../base/group-by.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { BudgetExceeded } from '../../harness/simulation/budget.ts';
import type { World } from '../../harness/world.ts';
import type { Request } from '../../sdk/baseline.ts';
import { Cluster } from '../../testkit/servers/cluster.ts';
import { readBlockTree } from './block-tree.ts';
import { Load } from './load.ts';
import { isChange, type Measured } from './measurements.ts';
import { probeCosts, probeRecovery, type QuietSystem } from './probe.ts';
import { hasBursts, type RunPlan, USUAL_MS } from './run-plan.ts';
import { SpinGuard } from './spin-guard.ts';
import type { DeployedSystem, Deployment } from './system.ts';
import type { Setting, SystemRun } from './system-run.ts';

/** Time after the last request in which answers may still arrive, ms. */
const GRACE_MS = 20_000;
/** Time between the last answer and the final reads, ms, in which messages between sites arrive. */
const SETTLE_MS = 1_000;
/** Time after which a probe is given up, ms. */
const PROBE_MS = 60_000;
/** Length of a fault that strikes again, and the time for the repair until the next one. They fill half of a run. */
const STRIKE_MS = 1_000;
const REPAIR_MS = 2_000;
/** Largest number of written keys that are read in the end. */
const FINAL_KEYS = 40;

/** The driver of one run. */
export class RunDriver {
  readonly world: World;
  readonly #deployment: Deployment;
  readonly #system: DeployedSystem;
  readonly #plan: RunPlan;
  readonly #timeScale: number;
  readonly #guard: SpinGuard;
  #spinning: string | null = null;
  /** Number of requests that clients are working on. */
  #pending = 0;
  #hasReadAtLast = false;
  #stop = (): void => {};
  /** Resolves when the system spins. */
  readonly #stopped = new Promise<null>((resolve) => {
    this.#stop = () => resolve(null);
  });

  #fail = (_error: unknown): void => {};
  /** Rejects when a request throws. Nobody awaits most requests. */
  readonly failure: Promise<never> = new Promise((_, reject) => {
    this.#fail = reject;
  });

  constructor(deployment: Deployment, system: DeployedSystem, plan: RunPlan, timeScale: number) {
    this.world = deployment.world;
    this.#deployment = deployment;
    this.#system = system;
    this.#plan = plan;
    this.#timeScale = timeScale;
    this.#guard = new SpinGuard(this.world, { servers: system.servers.length, clients: plan.clients });
  }

  stopIfSpinning(): void {
    this.#spinning ??= this.#guard.check();
    if (this.#spinning === null) return;
    if (this.#guard.phase === 'set-up')
      throw new BudgetExceeded('livelock', `the setup does not finish: ${this.#spinning}`);
    this.#stop();
  }

  async run(): Promise<SystemRun> {
    await this.world.sleep(this.#system.warmUpMs ?? 0);
    await this.#system.prepare?.();
    const setUp: Measured[] = [];
    for (const request of this.#plan.workload.setUp ?? []) setUp.push(await this.#ask(0, request));
    this.#guard.phase = 'load';
    const before = this.#counters();
    const startMs = this.world.nowMs;
    const leaderSites = this.#system.leaders?.().map((node) => this.#deployment.siteOf(node)) ?? [];
    const load = new Load(this.world, this.#plan, (measured) => this.#perform(measured));
    const faultPeriod = this.#injectFaults(new Cluster(this.world), load);
    await Promise.race([
      load.run(),
      this.world.sleep(this.#plan.durationMs + GRACE_MS * this.#timeScale),
      this.#stopped,
    ]);
    const after = this.#counters();
    const measured = load.stop();
    const endMs = this.world.nowMs;
    const faultPeriodMs = await Promise.race([faultPeriod, this.#stopped]);
    const run = {
      setUp,
      measured,
      finalReads: (await Promise.race([this.#stopped, this.#readAtLast([...setUp, ...measured])])) ?? [],
      spinning: this.#spinning,
      startMs,
      endMs,
      faultPeriodMs,
      durationMs: lastAnswerMs(measured) - startMs,
      messages: after.messages - before.messages,
      bytes: after.bytes - before.bytes,
      diskWrites: after.diskWrites - before.diskWrites,
      busiestCpuMs: Math.max(...after.cpuMs.map((ms, node) => ms - (before.cpuMs[node] ?? 0))),
      digest: this.world.digest(),
      setting: this.#setting(endMs - startMs, leaderSites),
    };
    const { chain } = this.#system;
    const hasForks = chain !== undefined && faultPeriodMs !== null;
    const tree = hasForks ? await readBlockTree(this.world, chain, () => 'peers') : null;
    // The probe follows the history and the digest, and so changes neither. It needs clients that are free.
    const isProbed = this.#plan.isProbed && this.#plan.faults.inject === undefined && this.#pending === 0;
    // In so few requests, one late packet and its repair would outweigh all the rest.
    if (isProbed) this.#deployment.resendPackets(false);
    return { ...run, chain: tree, costs: isProbed ? await this.#probe(load, probeCosts) : null };
  }

  async recover(): Promise<number | null> {
    await this.world.sleep(this.#system.warmUpMs ?? 0);
    await this.#system.prepare?.();
    this.#guard.phase = 'load';
    // The slowest of the probe's writes counts, so one late packet would decide the figure.
    this.#deployment.resendPackets(false);
    const strike = (): boolean => {
      const undo = this.#strike(new Cluster(this.world), 0);
      if (undo === null) return false;
      void this.world.sleep(this.#faultMs()).then(() => {
        undo();
        this.#guard.phase = 'load';
      });
      return true;
    };
    const load = new Load(this.world, this.#plan, (measured) => this.#perform(measured));
    return this.#probe(load, (quiet) => probeRecovery(quiet, strike));
  }

  /** @returns null when the system spins, or leaves the probe without an answer. */
  #probe<T>(load: Load, probe: (quiet: QuietSystem) => Promise<T>): Promise<T | null> {
    const quiet: QuietSystem = {
      world: this.world,
      system: this.#system,
      timeScale: this.#timeScale,
      clients: Array.from({ length: this.#plan.clients }, (_, client) => this.#nodeOf(client)),
      next: (client) => load.next(client),
      ask: (client, request) => this.#ask(client, request),
    };
    const probed = async () => {
      // After final reads, the last writes have spread already.
      if (!this.#hasReadAtLast) await this.world.sleep(SETTLE_MS * quiet.timeScale);
      return probe(quiet);
    };
    const limitMs = this.#faultMs() + PROBE_MS * quiet.timeScale;
    return Promise.race([this.#stopped, probed(), this.world.sleep(limitMs).then(() => null)]);
  }

  #setting(ranMs: number, leaderSites: readonly string[]): Setting {
    const { servers, clients } = this.#system;
    const sitesOf = (nodes: readonly SimNode[]) => [...new Set(nodes.map((node) => this.#deployment.siteOf(node)))];
    const loadMs = this.#plan.ratePerS === undefined ? ranMs : this.#plan.durationMs;
    return {
      servers: servers.length,
      serverSites: sitesOf(servers),
      clientSites: sitesOf(clients),
      leaderSites,
      loadMs,
    };
  }

  async #injectFaults(cluster: Cluster, load: Load): Promise<readonly [number, number] | null> {
    if (this.#plan.faults.inject === undefined || this.#target() === undefined) return null;
    await load.firstQuarter();
    const scale = this.#timeScale;
    const strikes = this.#strikes();
    let startMs = Infinity;
    for (let strike = 0; strike < strikes; strike++) {
      if (strike > 0) await this.world.sleep(REPAIR_MS * scale);
      if (hasBursts(this.#plan)) await load.burst();
      startMs = Math.min(startMs, this.world.nowMs);
      const undo = this.#strike(cluster, strike);
      if (undo === null) return null;
      await this.world.sleep(this.#faultMs());
      undo();
    }
    this.#guard.phase = 'load';
    return [startMs, this.world.nowMs];
  }

  /** Begins the fault. @returns the function that ends it; null when it finds nothing to disturb. */
  #strike(cluster: Cluster, strike: number): (() => void) | null {
    const target = known(this.#target(), 'target of the fault')();
    const undo = this.#plan.faults.inject?.({
      deployment: this.#deployment,
      system: this.#system,
      target,
      cluster,
      strike,
    });
    if (undo) this.#guard.phase = 'fault';
    return undo ?? null;
  }

  #target(): (() => SimNode) | undefined {
    const [{ role }, { roles }] = [this.#plan, this.#system];
    return role === undefined ? Object.values(roles)[0] : roles[role];
  }

  /** The length of the run by which faults are timed. For figures, a short load must not end a fault before an election. */
  #spanMs(): number {
    const { ratePerS, durationMs, isSteady } = this.#plan;
    const usualMs = USUAL_MS * this.#timeScale;
    if (ratePerS === undefined) return usualMs;
    return isSteady ? Math.max(durationMs, usualMs) : durationMs;
  }

  #strikes(): number {
    const periodMs = (STRIKE_MS + REPAIR_MS) * this.#timeScale;
    return this.#plan.faults.strikesAgain ? Math.ceil(this.#spanMs() / 2 / periodMs) : 1;
  }

  #faultMs(): number {
    return this.#strikes() > 1 ? STRIKE_MS * this.#timeScale : this.#spanMs() / 4;
  }

  /**
   * Lets one client at each site read the written keys. Acknowledged writes must be there, and all sites must agree.
   */
  async #readAtLast(before: readonly Measured[]): Promise<Measured[]> {
    if (!this.#plan.workload.steps.includes('read')) return [];
    await this.world.sleep(SETTLE_MS * this.#timeScale);
    this.#hasReadAtLast = true;
    const finalReads: Measured[] = [];
    const keys = writtenKeys(before).slice(0, FINAL_KEYS);
    const clients = this.#clientsBySite().flatMap((ofSite) => ofSite.slice(0, 1));
    const reads = clients.map(async (client) => {
      for (const key of keys) {
        finalReads.push(await this.#ask(client, { id: `final-${client}-${key}`, steps: [{ op: 'read', key }] }));
      }
    });
    await Promise.race([Promise.all(reads), this.world.sleep(GRACE_MS * this.#timeScale)]);
    return [...finalReads];
  }

  #clientsBySite(): number[][] {
    const clients = Array.from({ length: this.#plan.clients }, (_, client) => client);
    return groupsOf(clients, (client) => this.#deployment.siteOf(this.#nodeOf(client)));
  }

  async #ask(client: number, request: Request): Promise<Measured> {
    const measured: Measured = { client, request, dueAtMs: this.world.nowMs };
    await this.#perform(measured);
    return measured;
  }

  async #perform(measured: Measured): Promise<void> {
    const [node, request] = [this.#nodeOf(measured.client), measured.request];
    measured.callAtMs = this.world.nowMs;
    this.#pending++;
    let outcome: Measured['outcome'];
    try {
      outcome = await (this.#system.perform?.(node, request) ?? this.#deployment.request(node, request));
    } catch (error) {
      this.#fail(error);
    }
    this.#pending--;
    if (outcome === undefined) return;
    this.#guard.onAnswer();
    measured.returnAtMs = this.world.nowMs;
    measured.outcome = outcome;
  }

  #nodeOf(client: number): SimNode {
    const { clients } = this.#system;
    return known(clients[client % clients.length], 'client');
  }

  #counters() {
    const { rpcs, bytes } = this.world.network.counters;
    const oneSided = this.#system.oneSided?.() ?? { operations: 0, bytes: 0 };
    const diskWrites = this.world.nodes.reduce((sum, { disk }) => sum + disk.writes, 0);
    const cpuMs = this.world.nodes.map(({ load }) => load?.cpuMs ?? 0);
    return { messages: rpcs + oneSided.operations, bytes: bytes + oneSided.bytes, diskWrites, cpuMs };
  }
}

function lastAnswerMs(measured: readonly Measured[]): number {
  return measured.reduce((last, { dueAtMs, returnAtMs = dueAtMs }) => Math.max(last, returnAtMs), 0);
}

/** The written keys in the order of their first write. */
function writtenKeys(measured: readonly Measured[]): string[] {
  return [
    ...new Set(measured.flatMap(({ request }) => request.steps.flatMap((step) => (isChange(step) ? [step.key] : [])))),
  ];
}
