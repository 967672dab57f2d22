import { exactlyOnce } from '../../../testkit/contract/services.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { Json, RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import { field } from '../../record/describe-step.ts';
import { type Attempts, attemptsOf, type Request } from '../../record/requests.ts';
import { READ, type Trail } from '../../trail/trail.ts';
import { firstOf, mistake, type Obligation, seen } from '../obligation.ts';

/** A field of a request that tells who asks, or for which time. */
interface Id {
  name: string;
  value: string;
}

/** The fields that the hand-outs give to requests. All others are the student's, and may identify a request. */
const OF_HAND_OUT = /^(key|value|op|version|servers|gids?|shard|num)$/i;
/** The values that name an operation of the hand-outs, or nothing. */
const OPERATION = /^(op)?(get|put|append|putappend|join|leave|move|query|)(op)?$/i;

/** A clerk repeats a write with the numbers by which servers tell it from the clerk’s next one. */
export const retryKeepsNumber: Obligation<Trail> = ({ run, failure, key, answer }) => {
  if (failure.property !== exactlyOnce.name) return undefined;
  const result = String(field(run.value(answer?.value), 'value'));
  const isTwice = ({ written }: Request) => key === undefined || result.split(String(written)).length > 2;
  const operations = writesOf(run);
  return firstOf(operations, ({ node, call, method, requests }) => {
    const own = requests.filter((each) => !each.isCopy && each.key === key && !READ.test(each.name));
    const [first, ...later] = own.filter(({ arrived }) => arrived !== undefined);
    const other = operations.findLast((each) => each.node === node && each.call !== call)?.requests;
    if (first === undefined || !isTwice(first)) return undefined;
    const ids = idsIn(run.value(first.args));
    const unlike = (request: Request | undefined) =>
      idsIn(run.value(request?.args)).filter((id) => !ids.some((each) => showIds([each]) === showIds([id])));
    const numbers = unlike(other?.findLast(({ name }) => !READ.test(name))).map(({ name }) => name);
    const isRenumbered = (retry: Request) => {
      const changed = unlike(retry).map(({ name }) => name);
      return changed.length > 0 && numbers.every((name) => changed.includes(name));
    };
    const retry = later.find(isRenumbered);
    const [id] = unlike(retry);
    if (retry === undefined || id === undefined) return undefined;
    const what: Action = {
      kind: 'renumbers-retry',
      method,
      id: showIds([id]),
      before: ids.find(({ name }) => name === id.name)?.value,
    };
    return [
      seen(run, first.sent, { kind: 'sends-numbered', method, ids: showIdsIn(run.value(first.args)) }),
      { ...mistake(run, retry.sent, what, 'services.exactly-once/same-number'), field: id.name },
    ];
  });
};

/** `clientId 7 and seq 3`; empty for a command without ids. */
export function showIdsIn(command: Json): string {
  return showIds(idsIn(command));
}

function showIds(ids: readonly Id[]): string {
  return ids.map(({ name, value }) => `${name} ${value}`).join(' and ');
}

function writesOf(run: RecordedRun): Attempts[] {
  return attemptsOf(run).filter(({ method }) => !READ.test(method));
}

function idsIn(args: Json): Id[] {
  if (typeof args !== 'object' || args === null || Array.isArray(args)) return [];
  return Object.entries(args).flatMap(([name, value]): Id[] => {
    if (OF_HAND_OUT.test(name)) return [];
    if (typeof value === 'object') return idsIn(value);
    return typeof value === 'boolean' || OPERATION.test(String(value)) ? [] : [{ name, value: String(value) }];
  });
}
