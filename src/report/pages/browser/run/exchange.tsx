import { useState } from 'preact/hooks';
import { nameOf } from '../../../../failures/record/describe-step.ts';
import type { RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import { describeLoss } from './arrows.tsx';
import { formatSpan } from './format.ts';
import { Value } from './value.tsx';

/** The content of what was said in a step: the message that arrived with its reply, a call, or what was sent. */
export function Exchange({ run, step }: { run: RecordedRun; step: RecordedStep }) {
  const message = run.messageOf(step);
  if (message !== undefined) return <Message run={run} message={message} />;
  if (step.call !== undefined) return <Call run={run} step={step} />;
  return <Sent run={run} sent={(step.sends ?? []).map((place) => run.record.messages[place]!)} />;
}

function Message({ run, message }: { run: RecordedRun; message: RecordedMessage }) {
  const { from, to, args, value, sent, arrived, replied, returned, isCopy } = message;
  const atMs = (event: number | undefined) => run.step(event)?.atMs;
  const [sentMs, arrivedMs, repliedMs, returnedMs] = [sent, arrived, replied, returned].map(atMs);
  const times = [
    ...(sentMs === undefined || arrivedMs === undefined ? [] : [`${formatSpan(arrivedMs - sentMs)} in flight`]),
    ...(repliedMs === undefined || returnedMs === undefined ? [] : [`the reply ${formatSpan(returnedMs - repliedMs)}`]),
    ...(isCopy ? ['a duplicate made by the network'] : []),
  ];
  return (
    <section class="exchange">
      <div>
        <h2>
          {nameOf(message)} <span>from {run.name(from)}</span>
        </h2>
        <Value value={run.spelled(args)} />
      </div>
      <div>
        <h2>
          Reply <span>{value === undefined ? 'none' : `of ${run.name(to)}`}</span>
        </h2>
        {value === undefined ? null : <Value value={run.spelled(value)} />}
      </div>
      {message.lost === undefined ? null : <p class="lost">{describeLoss(message)}</p>}
      <p class="faint">{times.join(', ')}</p>
    </section>
  );
}

function Call({ run, step }: { run: RecordedRun; step: RecordedStep }) {
  const { method, args } = step.call!;
  const returned = step.returns?.find(({ calledAt }) => calledAt === step.event);
  return (
    <section class="exchange">
      <div>
        <h2>
          {method} <span>called by the test</span>
        </h2>
        <Value value={run.value(args)} />
      </div>
      {returned === undefined ? null : (
        <div>
          <h2>Returns</h2>
          <Value value={run.value(returned.value)} />
        </div>
      )}
    </section>
  );
}

function Sent({ run, sent }: { run: RecordedRun; sent: readonly RecordedMessage[] }) {
  const [isWhole, setWhole] = useState(false);
  const [first] = sent;
  if (first === undefined) return null;
  const receivers = sent.map(({ to }) => run.name(to));
  return (
    <section>
      {(isWhole ? sent : [first]).map((message, place) => (
        <div key={place}>
          <h2>
            Sends {nameOf(message)} <span>to {isWhole ? receivers[place] : receivers.join(', ')}</span>
          </h2>
          <Value value={run.spelled(message.args)} />
          {message.lost === undefined ? null : <p class="lost">{describeLoss(message)}</p>}
        </div>
      ))}
      {sent.length === 1 ? null : (
        <button type="button" class="all" onClick={() => setWhole(!isWhole)}>
          {isWhole ? 'Only the first' : `Each of the ${sent.length}`}
        </button>
      )}
    </section>
  );
}
