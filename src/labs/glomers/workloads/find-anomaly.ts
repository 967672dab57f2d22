import type { JepsenWorkload } from '../../../checker/files/workloads/workload.ts';
import type { Exchange } from '../client.ts';

export interface Observed {
  history: readonly Exchange[];
  /** The reads at the end, which must show everything. */
  finals?: readonly Exchange[];
  /** The value that a request has added, or else the one that it returned. */
  valueIn(exchange: Exchange): unknown;
  /** Maelstrom allows a set to hold an element whose addition was refused. */
  mayRefusedCount?: boolean;
}

export interface Anomaly {
  anomaly: string;
  element?: unknown;
  witness: Exchange[];
}

/** Judges the requests of a run with the checker that `labs check` uses for Maelstrom's files. */
export function findAnomaly(object: JepsenWorkload, observed: Observed): Anomaly | undefined {
  const { history, finals = [], valueIn, mayRefusedCount = false } = observed;
  const exchanges = history.filter(({ request }) => object.names.includes(String(request.type)));
  const finding = object.judge(
    exchanges.map((exchange, line) => ({
      line,
      process: exchange.client,
      f: String(exchange.request.type),
      key: undefined,
      value: valueIn(exchange),
      callAt: exchange.callAt,
      returnAt: exchange.status === 'ok' ? exchange.returnAt : undefined,
      aborted: exchange.status === 'refused' && !mayRefusedCount,
      isFinal: finals.includes(exchange),
    })),
  );
  if (typeof finding === 'string') return undefined;
  return { ...finding, witness: finding.witness.flatMap(({ line }) => exchanges[line] ?? []) };
}
