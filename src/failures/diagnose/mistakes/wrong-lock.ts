import { field, shorten, showCall } from '../../record/describe-step.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { attemptsOf, pendingOf, type Request } from '../../record/requests.ts';
import type { StepCheck } from '../trail/trail.ts';
import { firstOf, mistake, msBetween, seen } from './detector.ts';

/** A client finds out what became of its put within this time, also on a network that loses much. */
const NOTICE_MS = 5_000;

function isWrite({ name, err }: Request): boolean {
  return name === 'Put' && err === 'OK';
}

/** The puts that changed a key, in the order in which they did. */
function writesOf(run: RecordedRun, key: Request['key']): Request[] {
  const all = attemptsOf(run).flatMap(({ requests }) => requests);
  return all
    .filter((request) => isWrite(request) && request.key === key)
    .sort((a, b) => (a.replied ?? 0) - (b.replied ?? 0));
}

/** One of two clients that hold a lock has not taken it by the rules. */
export const falseHolder: StepCheck = ({ run, failure: { evidence } }) => {
  const acquired = attemptsOf(run).filter(
    ({ method, end }) => method === 'acquire' && evidence.some(({ event }) => event === end),
  );
  return firstOf(acquired, ({ end = 0, node, requests }) => {
    const [last, own] = [requests.at(-1), requests.findLast(isWrite)];
    const other = writesOf(run, last?.key).findLast(({ replied = 0 }) => replied < ((own ?? last)?.replied ?? 0));
    if (last === undefined || other?.replied === undefined || other.from === node) return undefined;
    const taken = seen(run, other.replied, `stores ${shorten(other.written ?? null)} for ${run.name(other.from)}`);
    if (own !== undefined) {
      const isHeld = acquired.some((operation) => operation.requests.includes(other));
      return isHeld
        ? [
            taken,
            mistake(run, own.sent, `overwrites the id of ${run.name(other.from)}, which holds the lock`, 'lock-free'),
          ]
        : undefined;
    }
    if (last.name === 'Put') {
      return [
        taken,
        mistake(
          run,
          end,
          `assumes that it holds the lock, although none of its puts took effect: the last one got ${shorten(last.err ?? null)}`,
          'lock-maybe',
        ),
      ];
    }
    if (field(run.value(last.value), 'value') !== other.written) return undefined;
    return [
      taken,
      mistake(run, end, `reads the id of ${run.name(other.from)}, and mistakes it for its own`, 'lock-mark'),
    ];
  });
};

/** A client waits for something that it has done itself. */
export const waitsForItself: StepCheck = ({ run }) =>
  firstOf(
    pendingOf(run).filter(({ method }) => method === 'acquire' || method === 'release'),
    ({ node, method, args, requests, call }) => {
      const operation = showCall(run.method(method), run.value(args));
      const own = requests.findLast(isWrite);
      if (own?.replied !== undefined && own.returned === undefined && msBetween(run, own.replied) > NOTICE_MS) {
        const told = requests.find(({ sent, returned }) => sent >= own.sent && returned !== undefined)?.returned;
        if (told === undefined) return undefined;
        return [
          seen(run, own.replied, `stores ${shorten(own.written ?? null)} for ${run.name(node)}, and the reply is lost`),
          mistake(
            run,
            told,
            `does not notice that its own put took effect, and never returns from ${operation}`,
            'lock-maybe',
          ),
        ];
      }
      const last = writesOf(run, requests.at(-1)?.key).at(-1);
      const holder = attemptsOf(run).find((earlier) => last !== undefined && earlier.requests.includes(last));
      if (holder?.end === undefined || holder.method !== 'acquire' || method !== 'acquire' || holder.args === args)
        return undefined;
      const key = shorten(last?.key ?? null);
      return [
        seen(
          run,
          holder.end,
          `has written the key ${key} for ${showCall(run.method(holder.method), run.value(holder.args))}`,
        ),
        mistake(run, call, `waits for the same key ${key} in ${operation}`, 'lock-name'),
      ];
    },
  );
