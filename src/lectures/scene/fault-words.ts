import type { AnyFault } from '../../harness/faults/registry.ts';
import { timeText } from '../compare/figures.ts';

/**
 * A fault of the network or of a clock, with the names of the lanes. Undefined for crashes and restarts, which have rows
 * in their lanes, and for a fault that touches no lane.
 */
export function faultWords(fault: AnyFault, laneOf: (node: number) => string | undefined): string | undefined {
  let isShown = true;
  const names = (nodes: readonly number[]): string => {
    const lanes = [...new Set(nodes.flatMap((node) => laneOf(node) ?? []))];
    isShown &&= lanes.length > 0;
    return lanes.join(', ');
  };
  const words = wordsOf(fault, names);
  return isShown ? words : undefined;
}

function wordsOf(fault: AnyFault, names: (nodes: readonly number[]) => string): string | undefined {
  switch (fault.kind) {
    case 'partition':
      return fault.groups.length === 1
        ? 'the network is whole again'
        : `partition: ${fault.groups.map(names).join(' | ')}`;
    case 'isolate':
      return `${names([fault.node])} is cut off from ${names(fault.from.filter((node) => node !== fault.node))}`;
    case 'cut':
      return `messages ${names(fault.from)} → ${names(fault.to)} ${fault.isCut ? (fault.onlyDelays ? 'wait' : 'get lost') : 'arrive again'}`;
    case 'link-quality': {
      const { latencyMs, duplicateProbability } = fault.change;
      const link = `messages ${names(fault.from)} → ${names(fault.to)}`;
      if (latencyMs !== undefined) return `${link} take ${timeText(latencyMs[0])}`;
      return duplicateProbability ? `${link} arrive twice` : undefined;
    }
    case 'clock': {
      const { node, rate, jumpMs = 0 } = fault;
      const error = `is ${timeText(Math.abs(jumpMs))} ${jumpMs < 0 ? 'slow' : 'fast'}`;
      return `the clock of ${names([node])} ${jumpMs === 0 ? speedWords(rate) : error}`;
    }
    default:
      return undefined;
  }
}

function speedWords(rate: number): string {
  if (rate === 1) return 'runs at the right speed';
  const rounded = (value: number): number => Number(value.toPrecision(3));
  if (rate >= 2) return `runs ${rounded(rate)} times as fast as it should`;
  if (rate <= 0.5) return `runs at ${rounded(100 * rate)} % of its speed`;
  return `runs ${rounded(100 * Math.abs(rate - 1))} % ${rate < 1 ? 'slow' : 'fast'}`;
}
