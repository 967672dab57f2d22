import { type Evidence, evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import type { Figures } from '../../testkit/lab-test/observations/maelstrom-words.ts';
import type { Cost } from '../../testkit/lab-test/observations/spreading.ts';
import { efficientBroadcast } from './contract.ts';
import type { Scene } from './workload.ts';

/** The targets of fly.io, for 25 nodes, 100 requests per second and a delay of 100 ms. */
export const TARGETS = {
  '3d': { messagesPerOp: 30, medianMs: 400, maximumMs: 600 },
  '3e': { messagesPerOp: 20, medianMs: 1_000, maximumMs: 2_000 },
} as const satisfies Record<string, Figures>;

export function meets(figures: Figures, { messagesPerOp, medianMs, maximumMs }: Figures): boolean {
  return figures.messagesPerOp < messagesPerOp && figures.medianMs < medianMs && figures.maximumMs < maximumMs;
}

export interface Measured extends Figures {
  cost: Cost;
  /** The latency of every message, ascending. */
  latenciesMs: readonly number[];
}

/**
 * Allowances for chance in a test of 200 broadcasts. A tree with four children meets the median of 400 ms in Maelstrom,
 * with four of ten messages above it; some short runs have more than five.
 */
const LATE_SHARE_MAX = 0.6;
const COST_FACTOR_MAX = 1.05;

/** @param slowest the steps that show the message with the greatest latency. */
export function expectTargets(figures: Measured, targets: Figures, slowest: readonly Evidence[]): void {
  const { cost, messagesPerOp, latenciesMs, medianMs, maximumMs } = figures;
  const isCostly = messagesPerOp >= COST_FACTOR_MAX * targets.messagesPerOp;
  const late = latenciesMs.filter((ms) => ms >= targets.medianMs).length;
  if (!isCostly && late <= LATE_SHARE_MAX * latenciesMs.length && maximumMs < targets.maximumMs) return;
  throw new PropertyViolated(efficientBroadcast, {
    kind: 'missed-target',
    cost,
    targets,
    isCostly,
    medianMs,
    maximumMs,
    evidence: isCostly ? slowest.slice(0, 1) : slowest,
  });
}

/** Passing every value to all neighbours in the grid stays below this, so that such a program learns all its figures. */
const FLOOD_PER_OP = 75;

/** Ends a run that can no longer meet its target. Some programs send so much that the rest would take minutes. */
export function expectNoFlood({ world, router, settings, operations }: Scene, targets: Figures): void {
  const { serverMessages, sent } = router;
  if (serverMessages < (FLOOD_PER_OP * settings.rate * settings.timeLimitMs) / 1_000) return;
  const last = sent?.at(-1);
  throw new PropertyViolated(efficientBroadcast, {
    kind: 'missed-target',
    cost: { messages: serverMessages, operations, event: world.event },
    targets,
    isCostly: true,
    gaveUpMs: world.nowMs,
    evidence:
      last === undefined ? [] : [evidence('consequence', last, { kind: 'sends-one-of-many', count: serverMessages })],
  });
}
