import type { Rule } from '../../../base/contract.ts';
import { watched } from '../../../checker/check-linearizable.ts';
import { type Access, describeOperation, describeValue, HistoryError, isValue } from '../../../checker/history.ts';
import type { Level } from '../../../checker/level.ts';
import { illegal, type Verdict } from '../../../checker/verdict.ts';
import { PropertyViolated } from '../../../testkit/lab-test/failure.ts';
import { Inconclusive } from '../../../testkit/lab-test/inconclusive.ts';
import { cut } from '../../../testkit/lab-test/observations/queries.ts';
import { Mistake } from '../../mistake.ts';
import { answerOf, named } from './expect-model.ts';
import type { Transaction } from './transactions.ts';

/** People do not read more operations than this. */
const WITNESSES_MAX = 16;
const CULPRITS_MAX = 8;

/**
 * @throws PropertyViolated with the anomaly that `labs check` would show, Inconclusive when the checker cannot tell, and Mistake
 * if the lab's writes do not suit the level.
 */
export function expectLevel(transactions: readonly Transaction[], level: Level, rule: Rule): void {
  const verdict = verdictOn(transactions, level);
  if (verdict.outcome === 'ok') return;
  if (verdict.outcome === 'unknown') {
    throw new Inconclusive(rule, { kind: 'undecided-level', level: level.id, reason: verdict.reason });
  }
  const { anomaly, reason, culprits, witness } = verdict;
  const at = (places: readonly number[]) => places.flatMap((place) => transactions[place] ?? []);
  const readers = at(culprits).filter(({ accesses }) => accesses.some(({ op }) => op === 'read'));
  const returned = (readers.length > 0 ? readers : at(culprits))
    .flatMap(({ calls }) => calls)
    .filter(({ returnAt }) => returnAt !== undefined);
  const last = returned.sort((a, b) => Number(a.returnAt) - Number(b.returnAt)).at(-1);
  const earlier = at(culprits.slice(-CULPRITS_MAX))
    // The call that begins a transaction tells least.
    .flatMap(({ calls }) => (calls.length > 1 ? calls.slice(1) : calls))
    .filter((call) => call !== last)
    .sort((a, b) => a.callAt - b.callAt);
  const omitted = witness.length - WITNESSES_MAX;
  throw new PropertyViolated(rule, {
    kind: 'anomaly',
    level: level.id,
    anomaly,
    reason,
    witness: [
      ...(omitted > 0 ? [`… ${omitted} more`] : []),
      ...at(witness).slice(-WITNESSES_MAX).map(describeOperation),
    ],
    ...(last && { last: { ...named(last), result: cut(last.output ?? ''), earlier: earlier.map(named) } }),
    evidence: last ? [answerOf(last)] : [],
  });
}

function verdictOn(transactions: readonly Transaction[], level: Level): Verdict {
  const writes = transactions.flatMap(({ accesses }) => accesses.filter(({ op }) => op !== 'read'));
  const lists = new Set(writes.flatMap(({ op, key }) => (op === 'append' ? key : [])));
  const registers = new Set(writes.flatMap(({ op, key }) => (op === 'write' ? key : [])));
  const readable = (access: Access): Access | undefined => {
    const { op, key, value } = access;
    if (op !== 'read') return access;
    if (lists.has(key)) {
      const items = value === null ? [] : value;
      return Array.isArray(items) && items.every(isValue) ? { op, key, value: items } : undefined;
    }
    // Until its first write, nothing tells whether a key is a list.
    if (!registers.has(key) && Array.isArray(value) && value.length === 0) return { op, key, value: null };
    return isValue(value) ? access : undefined;
  };
  for (const [place, transaction] of transactions.entries()) {
    const wrong = transaction.accesses.find((access) => readable(access) === undefined);
    if (wrong === undefined) continue;
    const read =
      wrong.value === undefined ? `no value of ${wrong.key}` : `${wrong.key} = ${describeValue(wrong.value)}`;
    return illegal('phantom', `${transaction.client} read ${read}, which no write can have left`, [place]);
  }
  const history = transactions.map((each) => ({
    ...each,
    accesses: each.accesses.flatMap((one) => readable(one) ?? []),
  }));
  try {
    return watched(() => level.check(history));
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const method = transactions[error.place]?.calls[0]?.input.method;
    throw new Mistake(`${level.id} cannot judge ${method}(): ${error.message}`, 'change model.accesses or model.level');
  }
}
