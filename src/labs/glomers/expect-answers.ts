import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { ERROR } from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import { answersRequests } from './contract.ts';
import { type Exchange, seen, shown } from './exchange.ts';

/** @throws PropertyViolated when less than a share of the requests succeeded. */
export function expectAnswers(exchanges: readonly Exchange[], share = 1): void {
  const failed = exchanges.filter(({ status }) => status !== 'ok');
  const [first] = failed;
  if (first === undefined || exchanges.length - failed.length >= share * exchanges.length) return;
  throw unanswered(first, { failed: failed.length, requests: exchanges.length, share });
}

/** @throws PropertyViolated when all requests of one type failed: nodes that do nothing break no other property. */
export function expectEachTypeAnswered(history: readonly Exchange[]): void {
  for (const type of new Set(history.map(({ request }) => request.type))) {
    const all = history.filter(({ request }) => request.type === type);
    const [first] = all;
    if (first === undefined || all.some((each) => each.status === 'ok' || mentionsKey(each))) continue;
    throw unanswered(first, { failed: all.length, requests: all.length });
  }
}

/** Is the reply an error with which a key/value store does its job? */
export function mentionsKey({ request, reply: { code } }: Exchange): boolean {
  if (request.type === 'cas') return code === ERROR.missingKey || code === ERROR.wrongValue;
  return request.type === 'read' && 'key' in request && code === ERROR.missingKey;
}

function unanswered(first: Exchange, counts: { failed: number; requests: number; share?: number }): PropertyViolated {
  const evidence = [shown('mistake', first)];
  return new PropertyViolated(answersRequests, { kind: 'request-failed', first: seen(first), ...counts, evidence });
}
