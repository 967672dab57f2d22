import { showNumber } from '../../base/show-number.ts';
import { answersRequests } from '../../contract/glomers.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { type Exchange, shown } from './exchange.ts';
import { ERROR } from './message.ts';
import { formatBody, formatTime, typeOf } from './words.ts';

/** @throws PropertyViolated when less than a share of the requests succeeded. */
export function expectAnswers(exchanges: readonly Exchange[], share = 1): void {
  const failed = exchanges.filter(({ status }) => status !== 'ok');
  const [first] = failed;
  if (first === undefined || exchanges.length - failed.length >= share * exchanges.length) return;
  const expected =
    share === 1 ? 'all of these requests succeed' : `${showNumber(100 * share)} % of the requests succeed`;
  throw unanswered(first, expected, `${failed.length} of ${exchanges.length}`);
}

/** @throws PropertyViolated when all requests of one type failed: nodes that do nothing break no other property. */
export function expectEachTypeAnswered(history: readonly Exchange[]): void {
  for (const type of new Set(history.map(({ request }) => request.type))) {
    const all = history.filter(({ request }) => request.type === type);
    const [first] = all;
    if (first === undefined || all.some((each) => each.status === 'ok' || mentionsKey(each))) continue;
    throw unanswered(first, `at least one ${type} succeeds`, `all ${all.length}`);
  }
}

/** Is the reply an error with which a key/value store does its job? */
export function mentionsKey({ request, reply: { code } }: Exchange): boolean {
  if (request.type === 'cas') return code === ERROR.missingKey || code === ERROR.wrongValue;
  return request.type === 'read' && 'key' in request && code === ERROR.missingKey;
}

function unanswered(exchange: Exchange, expected: string, count: string): PropertyViolated {
  const { node, request, reply, callAt, returnAt, repliedIn } = exchange;
  const isSilent = repliedIn === undefined;
  const outcome = isSilent ? `no reply within ${formatTime(returnAt - callAt)}` : formatBody(reply);
  return new PropertyViolated(answersRequests, {
    message: `${node.spec.name} ${isSilent ? 'did not answer' : 'sent an error in reply to'} ${typeOf(request)}`,
    expected,
    actual: `${count} failed; the first was ${formatBody(request)} at ${formatTime(callAt)}, which got ${outcome}`,
    ...(isSilent ? {} : { hint: 'an error returned by a handler goes to the client: handle it in the node, or retry' }),
    evidence: [shown('mistake', exchange)],
  });
}
