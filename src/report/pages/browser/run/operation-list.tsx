import { shortenPair } from '../../../../base/shorten-pair.ts';
import { nameOf, shorten, showValue } from '../../../../failures/record/describe-step.ts';
import type { Operation } from '../../../../failures/record/operations.ts';
import { keyOf } from '../../../../failures/record/writes.ts';
import type { Json, RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import type { PageState } from './page-state.ts';

const SHOWN = 8;
const RESULT_CHARS = 30;
const REQUESTS_MAX = 6;

/** The operations around a step, a bar for each from its call to its return: those on the same key, or the tasks of workers. */
export function OperationList({ page, step }: { page: PageState; step: RecordedStep }) {
  const { run } = page;
  const key = keyOf(run, step);
  const isTask = page.operations.has(step.node) && !run.isClient(step.node);
  if (key === undefined && !isTask) return null;
  const all = [...page.operations.values()]
    .flat()
    .filter(({ node, args }) => (isTask ? !run.isClient(node) : asList(run.value(args))[0] === key))
    .sort((a, b) => a.call - b.call);
  const near = all.findLastIndex(({ call }) => call <= step.event);
  const shown = all.slice(Math.max(0, near - SHOWN + 2), near + 2);
  if (shown.length === 0) return null;
  const { order } = page.data;
  const isOrdered = shown.some(({ call }) => order.includes(call));
  // Appended values differ in one place. Each read shows where it parts from the last one that matters, and that from the one before.
  const reads = shown.filter(({ value }) => typeof run.value(value) === 'string');
  const main = reads.findLast((each) => page.isKeyEvent(each)) ?? reads.at(-1);
  const counterpartOf = (each: Operation) => (each === main ? reads[reads.indexOf(each) - 1] : main);
  // Between calls and returns nothing happens to an operation: their order counts.
  const moments = shown.flatMap(({ call, end = Number.POSITIVE_INFINITY }) => [call, end]).sort((a, b) => a - b);
  return (
    <section>
      <h2>
        {isTask ? 'Tasks' : `Operations on ${shorten(key!, 20)}`} <span>from beginning to end, in order</span>
      </h2>
      {isOrdered ? (
        <p class="faint">
          Numbers: an order that explains what the clients saw, as far as there is one. <b class="unfit">✗</b> fits
          nowhere.
        </p>
      ) : null}
      <ol class="operations">
        {shown.map((operation) => {
          const { call, end = Number.POSITIVE_INFINITY, node } = operation;
          const [from, to] = [moments.indexOf(call), moments.indexOf(end)];
          return (
            <li key={`${node} ${call}`} class={page.isKeyEvent(operation) ? 'shown' : ''}>
              <button type="button" onClick={() => page.select(operation.end ?? call)}>
                <span class="faint one-line">{run.name(node)}</span>
                <span class="track">
                  <i
                    style={{
                      left: `${(from / moments.length) * 100}%`,
                      width: `${((to - from) / moments.length) * 100}%`,
                    }}
                  />
                </span>
                <span class="does">
                  {isOrdered ? <Place order={order} operation={operation} all={all} /> : null}
                  {describe(run, operation, counterpartOf(operation))}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

interface PlaceProps {
  /** The events of calls. */
  order: readonly number[];
  operation: Operation;
  all: readonly Operation[];
}

/** The place of an operation in the order that explains the history. The first to return without one cannot be explained. */
function Place({ order, operation: { call, end }, all }: PlaceProps) {
  const place = order.indexOf(call);
  if (place >= 0) return <b class="place">{place + 1}</b>;
  const isFirst = end !== undefined && all.every((other) => order.includes(other.call) || (other.end ?? end) >= end);
  return isFirst ? <b class="place unfit">✗</b> : <b class="place" />;
}

/** The requests by which a client had an operation served, each with a way to the server's event. */
export function Requests({ page, step }: { page: PageState; step: RecordedStep }) {
  const { run } = page;
  const message = run.messageOf(step);
  const client = message !== undefined && run.isClient(message.from) ? message.from : step.node;
  if (!run.isClient(client)) return null;
  const operation = page.operationAt(client, client === step.node ? step.event : message!.sent);
  if (operation === undefined) return null;
  const { call, end = Number.POSITIVE_INFINITY } = operation;
  const sent = run.record.messages.filter(
    (request) => request.from === client && request.sent >= call && request.sent <= end,
  );
  if (sent.length === 0) return null;
  return (
    <section>
      <h2>
        Requests for it{' '}
        <span>
          {run.name(client)} {describe(run, operation)}
        </span>
      </h2>
      <ol class="requests">
        {sent.slice(-REQUESTS_MAX).map((request, place) => (
          <li key={place}>
            <button type="button" onClick={() => page.select(request.arrived ?? request.sent)}>
              <span class="faint one-line">{run.name(request.to)}</span>
              <span class="does">
                {nameOf(request)} → {request.value === undefined ? 'no reply' : showValue(run.value(request.value))}
              </span>
            </button>
          </li>
        ))}
      </ol>
      {sent.length > REQUESTS_MAX ? <p class="faint">and {sent.length - REQUESTS_MAX} before them</p> : null}
    </section>
  );
}

function describe(run: RecordedRun, { method, args, value, end }: Operation, counterpart?: Operation): string {
  const given = run.value(args);
  if (typeof given === 'string') return `${method} ${given}${end === undefined ? ' …' : ''}`;
  const [, written] = asList(given);
  const call = written === undefined ? method : `${method}(${shorten(written, 18)})`;
  if (end === undefined) return `${call} …`;
  const result = run.value(value);
  const other = counterpart && run.value(counterpart.value);
  if (typeof result === 'string' && typeof other === 'string')
    return `${call} → ${shortenPair(JSON.stringify(result), JSON.stringify(other), RESULT_CHARS)[0]}`;
  return result === null ? call : `${call} → ${shorten(result, RESULT_CHARS)}`;
}

function asList(value: Json): readonly Json[] {
  return Array.isArray(value) ? value : [];
}
