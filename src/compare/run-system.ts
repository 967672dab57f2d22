import { known } from '../base/assert.ts';
import { FaultInjector, type InjectedFault } from '../harness/faults/injector.ts';
import type { Host } from '../harness/nodes/host.ts';
import type { SimNode } from '../harness/nodes/sim-node.ts';
import { VmHost } from '../harness/nodes/vm-host.ts';
import { BudgetExceeded } from '../harness/simulation/budget.ts';
import { World } from '../harness/world.ts';
import type { Request } from '../sdk/baseline.ts';
import { Deployment } from './deployment.ts';
import { Load } from './load.ts';
import { isChange, type Measured } from './measurements.ts';
import type { RunPlan } from './run-plan.ts';
import { SpinGuard } from './spin-guard.ts';
import type { DeployedSystem, System } from './system.ts';
import type { Topology } from './topology.ts';

export interface SystemRun {
  /** Requests before the measured ones. They are part of the history, not of the figures. */
  setUp: Measured[];
  measured: Measured[];
  /** The reads of a client at each site after the end. They are part of the history, not of the figures. */
  finalReads: Measured[];
  /** Time of the first request, on the clock of `measured`. */
  startMs: number;
  /** Time at which the clients stopped, on the clock of `measured`. */
  endMs: number;
  /**
   * Times at which faults were injected and ended, on the clock of `measured`; null without faults, also when the plan
   * has found nothing to disturb.
   */
  faultPeriodMs: readonly [number, number] | null;
  faults: readonly InjectedFault[];
  /** Time from the first request to the last answer. */
  durationMs: number;
  messages: number;
  bytes: number;
  diskWrites: number;
  /** CPU time of the busiest machine. */
  busiestCpuMs: number;
  /** The useless work for which the run was stopped early, in words; null for a run that went to its end. */
  spinning: string | null;
  events: number;
  digest: string;
}

/** Time after the last request in which answers may still arrive, ms. */
const GRACE_MS = 20_000;
/** Time between the last answer and the final reads, ms, in which messages between sites arrive. */
const SETTLE_MS = 1_000;
/** Length of a fault that strikes again, and the time for the repair until the next one. They fill half of a run. */
const STRIKE_MS = 1_000;
const REPAIR_MS = 2_000;
/** Largest number of written keys that are read in the end. */
const FINAL_KEYS = 40;
/** Events within one virtual millisecond beyond which time stands still. A million requests per second take fewer. */
const EVENTS_PER_MS_MAX = 500_000;

/**
 * Runs one system under a workload.
 *
 * @param onProgress is called before every event.
 * @throws BudgetExceeded when the system never gets through the set-up, or lets no time pass.
 */
export async function runSystem(
  system: System,
  plan: RunPlan,
  host: Host,
  onProgress?: () => void,
): Promise<SystemRun> {
  const world = new World({
    seed: plan.seed,
    host,
    limits: { virtualMs: Infinity, eventsPerMs: EVENTS_PER_MS_MAX },
    onProgress(): void {
      onProgress?.();
      comparison.stopIfSpinning();
    },
  });
  const load = loadOf(system, plan);
  const deployment = new Deployment(world, plan.topology);
  const deployed = system.deploy(deployment, Math.min(load.clients, system.clientNodes ?? Infinity), plan.size);
  deployment.resendPackets();
  deployment.bootAll();
  const scale = system.timeScale ?? 1;
  const comparison = new Comparison(deployment, deployed, scaled(load, scale), GRACE_MS * scale);
  return world.run(() => comparison.run());
}

/** The plan with as many clients and requests as a system can have in it. The length of the run stays the same. */
function loadOf({ load }: System, plan: RunPlan): RunPlan {
  if (load === undefined) return plan;
  const clients = Math.min(plan.clients, load.clientsMax);
  const requests = Math.min(plan.requests, load.requestsMax);
  if (plan.ratePerS === undefined) return { ...plan, clients, requests };
  return { ...plan, clients, requests, ratePerS: (plan.ratePerS * requests) / plan.requests };
}

/** The same plan with all times multiplied. */
function scaled(plan: RunPlan, scale: number): RunPlan {
  const { durationMs, ratePerS } = plan;
  return { ...plan, durationMs: durationMs * scale, ...(ratePerS !== undefined && { ratePerS: ratePerS / scale }) };
}

/** The driver of one run. */
class Comparison {
  readonly #world: World;
  readonly #deployment: Deployment;
  readonly #system: DeployedSystem;
  readonly #plan: RunPlan;
  readonly #graceMs: number;
  readonly #guard: SpinGuard;
  #spinning: string | null = null;
  #stop = (): void => {};
  /** Resolves when the system spins. */
  readonly #stopped = new Promise<null>((resolve) => {
    this.#stop = () => resolve(null);
  });

  constructor(deployment: Deployment, system: DeployedSystem, plan: RunPlan, graceMs: number) {
    this.#world = deployment.world;
    this.#deployment = deployment;
    this.#system = system;
    this.#plan = plan;
    this.#graceMs = graceMs;
    this.#guard = new SpinGuard(this.#world, { servers: system.servers.length, clients: plan.clients });
  }

  stopIfSpinning(): void {
    this.#spinning ??= this.#guard.check();
    if (this.#spinning === null) return;
    if (this.#guard.phase === 'set-up')
      throw new BudgetExceeded('livelock', `the setup does not finish: ${this.#spinning}`);
    this.#stop();
  }

  async run(): Promise<SystemRun> {
    await this.#world.sleep(this.#system.warmUpMs);
    await this.#system.prepare?.();
    const setUp: Measured[] = [];
    for (const request of this.#plan.workload.setUp()) setUp.push(await this.#ask(0, request));
    this.#guard.phase = 'load';
    const before = this.#counters();
    const startMs = this.#world.nowMs;
    const injector = new FaultInjector(this.#world);
    const load = new Load(this.#world, this.#plan, (measured) => this.#perform(measured));
    const faultPeriod = this.#injectFaults(injector, load);
    await Promise.race([load.run(), this.#world.sleep(this.#plan.durationMs + this.#graceMs), this.#stopped]);
    const after = this.#counters();
    const measured = load.stop();
    const endMs = this.#world.nowMs;
    const faultPeriodMs = await Promise.race([faultPeriod, this.#stopped]);
    return {
      setUp,
      measured,
      finalReads: (await Promise.race([this.#stopped, this.#readAtLast([...setUp, ...measured])])) ?? [],
      spinning: this.#spinning,
      startMs,
      endMs,
      faultPeriodMs,
      faults: injector.schedule,
      durationMs: lastAnswerMs(measured) - startMs,
      messages: after.messages - before.messages,
      bytes: after.bytes - before.bytes,
      diskWrites: after.diskWrites - before.diskWrites,
      busiestCpuMs: Math.max(...after.cpuMs.map((ms, node) => ms - (before.cpuMs[node] ?? 0))),
      events: this.#world.budget.events,
      digest: this.#world.digest(),
    };
  }

  async #injectFaults(injector: FaultInjector, load: Load): Promise<readonly [number, number] | null> {
    const { faults, durationMs, role } = this.#plan;
    const { roles } = this.#system;
    const target = role === undefined ? Object.values(roles)[0] : roles[role];
    if (faults.inject === undefined || target === undefined) return null;
    await this.#world.sleep(durationMs / 4);
    const scale = this.#graceMs / GRACE_MS;
    const strikes = faults.strikesAgain ? Math.ceil(durationMs / 2 / ((STRIKE_MS + REPAIR_MS) * scale)) : 1;
    let startMs = Infinity;
    for (let strike = 0; strike < strikes; strike++) {
      if (strike > 0) await this.#world.sleep(REPAIR_MS * scale);
      await load.volley();
      startMs = Math.min(startMs, this.#world.nowMs);
      const undo = faults.inject({
        deployment: this.#deployment,
        system: this.#system,
        target: target(),
        faults: injector,
        strike,
      });
      if (undo === null) return null;
      this.#guard.phase = 'fault';
      await this.#world.sleep(strikes > 1 ? STRIKE_MS * scale : durationMs / 4);
      undo();
    }
    this.#guard.phase = 'load';
    return [startMs, this.#world.nowMs];
  }

  /**
   * Lets one client at each site read the written keys. Acknowledged writes must be there, and all sites must agree.
   */
  async #readAtLast(before: readonly Measured[]): Promise<Measured[]> {
    if (!this.#plan.workload.steps.includes('read')) return [];
    await this.#world.sleep((SETTLE_MS * this.#graceMs) / GRACE_MS);
    const finalReads: Measured[] = [];
    const keys = writtenKeys(before).slice(0, FINAL_KEYS);
    const clients = this.#firstClientsOfSites();
    const reads = clients.map(async (client) => {
      for (const key of keys) {
        finalReads.push(await this.#ask(client, { id: `final-${client}-${key}`, steps: [{ op: 'read', key }] }));
      }
    });
    await Promise.race([Promise.all(reads), this.#world.sleep(this.#graceMs)]);
    return [...finalReads];
  }

  #firstClientsOfSites(): number[] {
    const first = new Map<string, number>();
    for (const [client, node] of this.#system.clients.entries()) {
      const site = this.#deployment.siteOf(node);
      if (!first.has(site)) first.set(site, client);
    }
    return [...first.values()];
  }

  async #ask(client: number, request: Request): Promise<Measured> {
    const measured: Measured = { client, request, dueAtMs: this.#world.nowMs };
    await this.#perform(measured);
    return measured;
  }

  async #perform(measured: Measured): Promise<void> {
    measured.callAtMs = this.#world.nowMs;
    const outcome = await this.#system.perform(this.#nodeOf(measured.client), measured.request);
    if (outcome === undefined) return;
    this.#guard.onAnswer();
    measured.returnAtMs = this.#world.nowMs;
    measured.outcome = outcome;
  }

  #nodeOf(client: number): SimNode {
    const { clients } = this.#system;
    return known(clients[client % clients.length], 'client');
  }

  #counters() {
    const { rpcs, bytes } = this.#world.network.counters;
    const oneSided = this.#system.oneSided?.() ?? { operations: 0, bytes: 0 };
    const diskWrites = this.#world.nodes.reduce((sum, { disk }) => sum + disk.writes, 0);
    const cpuMs = this.#world.nodes.map(({ load }) => load?.cpuMs ?? 0);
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

/** The names of a system's roles. Only a deployed system has them, so this deploys it in a world that never runs. */
export function rolesOf(system: System, topology: Topology): string[] {
  const host = new VmHost({ code: '', fileName: '' });
  try {
    return Object.keys(system.deploy(new Deployment(new World({ seed: 0, host }), topology), 1).roles);
  } finally {
    host.close();
  }
}
