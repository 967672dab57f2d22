import { HistoryError } from 'porcupine-ts';
import { groupBy } from '../../base/group-by.ts';
import type { KvOperation, VersionedOperation } from '../../checker/kv-history.ts';
import { PropertyViolated } from '../lab-test/failure.ts';
import { Inconclusive } from '../lab-test/inconclusive.ts';
import { clientOperations, parsed } from '../lab-test/observations/queries.ts';
import type { RecordedStep, RunRecord } from '../lab-test/observed-run/run-record.ts';
import type { RunFailure } from '../lab-test/test-run.ts';
import { expectLinearizable } from './expect-linearizable.ts';
import { expectVersionsLinearizable } from './versioned/expect-linearizable.ts';

/** The types of the arguments of a key/value clerk's methods. */
const SIGNATURES = /^(get string|put string,string(,number)?|append string,string)$/;
/** The methods of the shard controllers. Any other method, such as a lock's, may write keys unseen. */
const WRITES_NO_KEY = /^(query|join|leave|move|initConfig|initController|changeConfigTo)$/;

type WrongResult = Pick<RunFailure, 'property' | 'evidence' | 'message'>;

/** Checks the clerks' operations in a handout's own test, as our tests check theirs. Undefined unless the history is provably wrong. */
export function wrongResultIn(record: RunRecord): WrongResult | undefined {
  const history = record.original?.hasUnseenCalls ? undefined : historyOf(record);
  if (history === undefined) return undefined;
  try {
    if (history.some(({ input, output }) => input.version !== undefined || typeof output === 'object'))
      expectVersionsLinearizable(history as VersionedOperation[]);
    else expectLinearizable(history as KvOperation[]);
  } catch (error) {
    if (error instanceof PropertyViolated) {
      const { message, evidence = [] } = error.details;
      return { property: error.property.name, evidence, message };
    }
    if (!(error instanceof Inconclusive || error instanceof HistoryError)) throw error;
  }
  return undefined;
}

interface UncheckedOperation {
  clientId: number;
  callAt: number;
  input: { op: string; key: unknown; value: unknown; version: unknown };
  output?: unknown;
}

/** Undefined if the clients are not those of a key/value service. */
function historyOf(record: RunRecord): UncheckedOperation[] | undefined {
  const { nodes, messages } = record;
  const sent = groupBy(messages, ({ from }) => from);
  const nodeOf = (id: number) => ({ id, spec: { name: nodes[id]?.name } });
  const eventsOf = ({ node, event }: RecordedStep, end: number) => {
    const last = sent.get(node)?.findLast(({ sent, returned = end + 1 }) => sent >= event && returned <= end);
    const answer = last?.replied && { event: last.replied, node: nodeOf(last.to), client: nodeOf(node) };
    return { returned: { event: end, node: nodeOf(node) }, answer };
  };
  const history: UncheckedOperation[] = [];
  for (const { called, method, args, returned, result } of clientOperations(record)) {
    if (WRITES_NO_KEY.test(method)) continue;
    const list = parsed(args);
    if (!Array.isArray(list) || !SIGNATURES.test(`${method} ${list.map((each) => typeof each)}`)) return undefined;
    const [key, value, version] = list;
    // An operation whose result cannot be read counts as pending.
    const output = parsed(result);
    const end = returned &&
      output !== undefined && {
        returnAt: returned.event,
        output: output ?? undefined,
        metadata: eventsOf(called, returned.event),
      };
    const operation = { clientId: called.node, input: { op: method, key, value, version }, callAt: called.event };
    history.push({ ...operation, ...end });
  }
  return history;
}
