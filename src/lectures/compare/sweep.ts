import type { ComparedSystem } from './comparison.ts';
import type { RunPlan } from './run-plan.ts';
import type { System } from './system.ts';

/** The quantities that can vary in a series of runs. */
export type SweepId = 'load' | 'nodes';

/** A system's runs, one for each value of the varied quantity. */
export interface SweptSystem {
  id: string;
  title: string;
  isOwn: boolean;
  claims: ComparedSystem['claims'];
  /** The worst verdict of all runs. */
  verdict: ComparedSystem['verdict'];
  reason: string | null;
  /** The unit of `at`: requests per second that arrive, or this system's servers, machines or groups. */
  unit: string;
  points: readonly SweepPoint[];
  /** Null unless the load was raised. */
  limit: Limit | null;
}

/** The most requests per second that a system has sustained. */
export interface Limit {
  perS: number;
  /** False if the clients or the sweep came to their end first, so that the system may sustain more. */
  isReached: boolean;
}

export interface SweepPoint extends ComparedSystem {
  at: number;
  clients: number;
}

/** Requests per second, in half decades. */
const RATES = [100, 300, 1e3, 3e3, 1e4, 3e4, 1e5, 3e5, 1e6, 3e6, 1e7, 3e7];
/** Share of answered requests below which a system is beyond its limit. More load would show nothing new. */
const SATURATED_SHARE = 0.8;
/** Factor by which queues in the system have slowed a request if the system is the limit, and not the clients. */
const QUEUED_FACTOR = 2;
const CLIENTS_MAX = 1_000;
/** Longest time in which requests arrive, ms. It suffices for the slow rates. */
const POINT_MS = 5_000;
/** Requests arrive for at least this many times the latency of the slower kind, so that a steady state is reached. */
const POINT_LATENCIES = 4;
/** A run with more requests would take minutes. */
const REQUESTS_MAX = 50_000;

type Run = (plan: RunPlan) => Promise<ComparedSystem>;

/** Runs one system with each value in turn. */
export async function sweepSystem(system: System, sweep: SweepId, plan: RunPlan, run: Run): Promise<SweptSystem> {
  const { points, limit } = await (sweep === 'load' ? raiseLoad : addServers)(system, plan, run);
  return {
    id: system.id,
    title: system.title,
    isOwn: 'entry' in system.programs,
    unit: sweep === 'load' ? 'requests per second' : (system.sizes?.of ?? ''),
    ...worstOf(points),
    points,
    limit,
  };
}

async function addServers({ sizes }: System, plan: RunPlan, run: Run): Promise<Pick<SweptSystem, 'points' | 'limit'>> {
  const points: SweepPoint[] = [];
  for (const at of sizes?.all ?? []) points.push({ at, clients: plan.clients, ...(await run({ ...plan, size: at })) });
  return { points, limit: null };
}

/** Raises the rate until answers fall behind. If the clients are too few for a rate, it is tried again with more. */
async function raiseLoad(system: System, plan: RunPlan, run: Run): Promise<Pick<SweptSystem, 'points' | 'limit'>> {
  const points: SweepPoint[] = [];
  const isBehind = ({ steady }: SweepPoint) => steady.answeredPerS < SATURATED_SHARE * steady.offeredPerS;
  const isQueued = ({ steady }: SweepPoint) =>
    (steady.serviceMs ?? Infinity) >=
    QUEUED_FACTOR * Math.min(...points.map((each) => each.steady.serviceMs ?? Infinity));
  let { clients } = plan;
  let isReached = false;
  for (const at of RATES) {
    const { readMs, writeMs } = points[0] ?? {};
    const steadyMs = (POINT_LATENCIES * Math.max(readMs?.p50 ?? 0, writeMs?.p50 ?? 0)) / (system.timeScale ?? 1);
    const durationMs = Math.min(POINT_MS, Math.max(steadyMs, (plan.requests / at) * 1_000));
    const requests = (at * durationMs) / 1_000;
    if (requests > Math.max(REQUESTS_MAX, plan.requests)) break;
    const runPoint = async () => ({ at, clients, ...(await run({ ...plan, clients, ratePerS: at, durationMs })) });
    let point = await runPoint();
    if (isBehind(point) && !isQueued(point) && clients < CLIENTS_MAX && system.load === undefined) {
      clients = Math.min(CLIENTS_MAX, 4 * clients);
      point = await runPoint();
    }
    isReached = isBehind(point) && isQueued(point);
    points.push(point);
    if (isBehind(point)) break;
  }
  return { points, limit: { perS: Math.max(...points.map(({ steady }) => steady.answeredPerS)), isReached } };
}

/** Tells whether a system can be varied in this way. */
export function canSweep({ sizes }: System, sweep: SweepId): boolean {
  return sweep === 'load' || sizes !== undefined;
}

function worstOf(points: readonly SweepPoint[]): Pick<SweptSystem, 'claims' | 'verdict' | 'reason'> {
  const broken =
    points.find(({ verdict }) => verdict === 'illegal') ?? points.find(({ verdict }) => verdict === 'unknown');
  const { claims, verdict, reason } = (broken ?? points[0]) as SweepPoint;
  return { claims, verdict, reason: broken === undefined ? null : `at ${broken.at}: ${reason}` };
}
