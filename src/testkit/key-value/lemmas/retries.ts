import { mistake, seen } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation } from '../../../failures/obligations/obligation.ts';
import { idsIn, showIds, showIdsIn } from '../../../failures/record/request-ids.ts';
import { type Attempts, attemptsOf, type Request } from '../../../failures/record/requests.ts';
import { valuesIn } from '../../../failures/store/entries.ts';
import { READ, type Trail } from '../../../failures/trail/trail.ts';
import { exactlyOnce } from '../../contract/services.ts';
import type { Action } from '../../lab-test/actions/action.ts';
import type { RecordedRun } from '../../lab-test/observed-run/recorded-run.ts';
import type { TextId } from '../../lab-test/observed-run/run-record.ts';

/** A clerk repeats a write with the numbers by which servers tell it from the clerk’s next one. */
export const retryKeepsNumber: Obligation<Trail> = ({ run, question, key, answer }) => {
  if (question.property !== exactlyOnce.name) return undefined;
  const result = answer?.value === undefined ? [] : valuesIn(run, answer.value);
  const isTwice = (text: string) =>
    key === undefined || (text !== '' && result.some((value) => value.split(text).length > 2));
  const operations = writesOf(run);
  return firstOf(operations, ({ node, call, method, args, requests }) => {
    const own = requests.filter((each) => !each.isCopy && each.key === key && !READ.test(each.name));
    const [first, ...later] = own.filter(({ arrived }) => arrived !== undefined);
    const other = operations.findLast((each) => each.node === node && each.call !== call);
    if (first === undefined || !isTwice(textIn(run, args))) return undefined;
    const ids = idsIn(run.value(first.args));
    const unlike = (request: Request | undefined) =>
      idsIn(run.value(request?.args)).filter((id) => !ids.some((each) => showIds([each]) === showIds([id])));
    // Two operations also differ in their texts, and in the words for their kinds.
    const numbers = unlike(other?.requests.findLast(({ name }) => !READ.test(name)))
      .filter(({ value }) => /\d/.test(value) && value !== textIn(run, other?.args))
      .map(({ name }) => name);
    if (other !== undefined && numbers.length === 0) return undefined;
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

function textIn(run: RecordedRun, args: TextId | undefined): string {
  return String([run.value(args)].flat()[1]);
}

function writesOf(run: RecordedRun): Attempts[] {
  return attemptsOf(run).filter(({ method }) => !READ.test(method));
}
