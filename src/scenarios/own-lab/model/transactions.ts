import type { Access, Operation } from '../../../checker/history.ts';
import type { LabCode } from '../lab-code.ts';
import type { Call } from './history-checker.ts';

/** An operation of the checker's history, with the calls that it consists of. */
export interface Transaction extends Operation {
  readonly calls: readonly Call[];
}

/** The calls of a clerk since `begin`. */
interface Open {
  calls: Call[];
  accesses: Access[];
  /** The keys of writes with an unknown outcome, whose later reads prove nothing. */
  doubtful: Set<string>;
}

/**
 * Turns calls into the reads and writes that a level judges. Whatever is uncertain is taken in the student's favour: a transaction
 * whose end has no result may or may not commit, and only the reads of a committed one count.
 */
export function transactionsOf(calls: readonly Call[], code: Pick<LabCode, 'accesses'>): Transaction[] {
  const transactions: Transaction[] = [];
  const open = new Map<unknown, Open>();
  const end = ({ calls: own, accesses }: Omit<Open, 'doubtful'>, how: 'committed' | 'aborted' | 'pending'): void => {
    const [first] = own;
    const kept = how === 'committed' ? accesses : accesses.filter(({ op }) => op !== 'read');
    if (first === undefined || kept.length === 0) return;
    const returnAt = how === 'pending' ? undefined : own.at(-1)?.returnAt;
    const times = { client: String(first.clientId), callAt: first.callAt, returnAt };
    transactions.push({ ...times, accesses: kept, calls: own, ...(how === 'aborted' && { aborted: true }) });
  };
  for (const call of calls) {
    const { clientId, input, output } = call;
    const { accesses, begins, ends } = code.accesses(String(clientId), input, output);
    const abandoned = begins ? open.get(clientId) : undefined;
    if (abandoned) end(abandoned, 'aborted');
    const current: Open = (!begins && open.get(clientId)) || { calls: [], accesses: [], doubtful: new Set() };
    open.set(clientId, current);
    const goesOn = ends === undefined && (begins || current.calls.length > 0);
    current.calls.push(call);
    if (goesOn && output === undefined) {
      end({ calls: [call], accesses }, 'pending');
      for (const { op, key } of accesses) if (op !== 'read') current.doubtful.add(key);
    } else current.accesses.push(...accesses.filter(({ op, key }) => op !== 'read' || !current.doubtful.has(key)));
    if (goesOn) continue;
    open.delete(clientId);
    end(current, output === undefined ? 'pending' : ends === 'abort' ? 'aborted' : 'committed');
  }
  for (const unfinished of open.values()) end(unfinished, 'aborted');
  return transactions.sort((a, b) => a.callAt - b.callAt);
}
