import { showNumber } from '../../base/show-number.ts';
import { efficientBroadcast } from '../../contract/glomers.ts';
import type { Evidence } from '../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { formatTime } from './words.ts';

/** Figures of a broadcast, or the limits below which they must stay. */
export interface Targets {
  messagesPerOp: number;
  medianMs: number;
  maximumMs: number;
}

/** The targets of fly.io, for 25 nodes, 100 requests per second and a delay of 100 ms. */
export const TARGETS = {
  '3d': { messagesPerOp: 30, medianMs: 400, maximumMs: 600 },
  '3e': { messagesPerOp: 20, medianMs: 1_000, maximumMs: 2_000 },
} as const satisfies Record<string, Targets>;

export function meets(figures: Targets, { messagesPerOp, medianMs, maximumMs }: Targets): boolean {
  return figures.messagesPerOp < messagesPerOp && figures.medianMs < medianMs && figures.maximumMs < maximumMs;
}

export function formatFigures({ messagesPerOp, medianMs, maximumMs }: Targets): string {
  return `${formatCost(messagesPerOp)}, median latency ${formatTime(medianMs)}, maximum ${formatTime(maximumMs)}`;
}

export function formatCost(messagesPerOp: number): string {
  return `${showNumber(messagesPerOp)} messages per operation`;
}

export interface Measured extends Targets {
  /** The latency of every message, ascending. */
  latenciesMs: readonly number[];
}

/**
 * Allowances for chance in a test of 200 broadcasts. A tree with four children meets the median of 400 ms in Maelstrom,
 * with four of ten messages above it; some short runs have more than five.
 */
const LATE_SHARE_MAX = 0.6;
const COST_FACTOR_MAX = 1.05;

export const FEWER_MESSAGES =
  'replies count as messages too: batch values for a while, and let each value reach a node by only one path';

/** @param slowest the steps that show the message with the greatest latency. */
export function expectTargets(figures: Measured, targets: Targets, slowest: readonly Evidence[]): void {
  const { messagesPerOp, latenciesMs, maximumMs } = figures;
  const isCostly = messagesPerOp >= COST_FACTOR_MAX * targets.messagesPerOp;
  const late = latenciesMs.filter((ms) => ms >= targets.medianMs).length;
  if (!isCostly && late <= LATE_SHARE_MAX * latenciesMs.length && maximumMs < targets.maximumMs) return;
  throw new PropertyViolated(efficientBroadcast, {
    message: isCostly ? 'the nodes send too many messages' : 'broadcasts take too long to reach every node',
    expected: `less than ${formatFigures(targets)}`,
    actual: formatFigures(figures),
    hint: isCostly
      ? FEWER_MESSAGES
      : 'every hop and every wait for a batch adds to the latency: the topology message of this test suggests a grid, so ignore it, and build a topology with fewer hops from node_ids',
    evidence: isCostly ? slowest.slice(0, 1) : slowest,
  });
}
