import { showNumber } from '../../../../base/show-number.ts';
import type { FaultRow, StepRow } from '../../../../failures/explain/explained-events.ts';
import { describeStep } from '../../../../failures/record/describe-step.ts';
import { sentenceOf } from '../../../../failures/record/row.ts';
import { certaintyWords } from '../../../../testkit/lab-test/certainty.ts';
import type { RecordedFault, RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import { toggle } from '../live/use-keys.ts';
import { Answer } from './answer.tsx';
import { Exchange } from './exchange.tsx';
import { faultWords } from './fault-marks.tsx';
import { formatMoment, letterOf } from './format.ts';
import { OperationList, Requests } from './operation-list.tsx';
import type { PageState } from './page-state.ts';
import { ChangedShards } from './shards.tsx';
import { Stack } from './source-line.tsx';
import { StateChange } from './state-change.tsx';
import { Statements } from './statements.tsx';
import { Variables } from './variables.tsx';

/** Everything about the selected moment. */
export function Panel({ page }: { page: PageState }) {
  const { isPanelOpen } = page;
  const row = page.row.value;
  if (row === undefined) return null;
  return (
    <aside
      class={`panel ${isPanelOpen.value ? 'open' : ''} ${page.isIdle.value ? 'idle' : ''}`}
      aria-label="The selected event"
    >
      <button type="button" class="grip" aria-expanded={isPanelOpen.value} onClick={() => toggle(isPanelOpen)}>
        <span class="when">
          {formatMoment(row.atMs, page.digits)}
          {row.kind === 'step' ? ` · event ${showNumber(row.moment)}` : ' · fault'}
        </span>
        <Title page={page} row={row} />
      </button>
      <div class="inside">
        {row.kind === 'fault' ? (
          <Faults page={page} faults={row.faults} />
        ) : (
          <Step key={row.moment} page={page} step={row.step} />
        )}
        <Keys keyEvents={page.explanation.keyEvents.length} />
      </div>
    </aside>
  );
}

function Title({ page: { run, explanation }, row }: { page: PageState; row: StepRow | FaultRow }) {
  const keyEvent = row.kind === 'step' && row.keyEvent !== undefined ? explanation.keyEvents[row.keyEvent] : undefined;
  const title =
    row.kind === 'fault'
      ? faultWords(run, row.faults)
      : `${run.name(row.step.node)} ${describeStep(run, row.step).text}`;
  return (
    <strong aria-live="polite" class={keyEvent?.role ?? ''}>
      {keyEvent === undefined ? null : <i class="pin">{letterOf(explanation.keyEvents.indexOf(keyEvent))}</i>}
      {keyEvent ? sentenceOf(explanation.run, keyEvent) : title}
      {keyEvent?.role === 'mistake' && <small class="faint"> ({certaintyWords('step', keyEvent)})</small>}
    </strong>
  );
}

function Step({ page, step }: { page: PageState; step: RecordedStep }) {
  const { run, data, code } = page;
  const hasVariables = data.record.steps.some(({ node, changes }) => node === step.node && changes !== undefined);
  return (
    <>
      <Links page={page} step={step} />
      {code === undefined ? null : <Answer page={page} code={code} step={step} />}
      {code === undefined || step.told === 'boot' ? null : <ChangedShards code={code} step={step} />}
      <Stack data={data} step={step} />
      <Exchange run={run} step={step} />
      <OperationList page={page} step={step} />
      <Requests page={page} step={step} />
      {code !== undefined && hasVariables ? <Variables page={page} code={code} step={step} /> : null}
      {hasVariables || run.isClient(step.node) ? null : <StateChange run={run} step={step} />}
      {step.prints === undefined ? null : (
        <section>
          <h2>Printed</h2>
          {step.prints.map(({ level, text }, place) => (
            <code key={place} class={`printed ${level}`}>
              {text}
            </code>
          ))}
        </section>
      )}
      {code === undefined ? null : <Statements page={page} code={code} step={step} />}
    </>
  );
}

function Faults({ page: { run }, faults }: { page: PageState; faults: readonly RecordedFault[] }) {
  const cutOff = (faults.at(-1)?.cutOff ?? []).map((node) => run.name(node));
  return (
    <section>
      <h2>Injected by the test</h2>
      {faults.map(({ text }, place) => (
        <p key={place}>{text}</p>
      ))}
      <p class="faint">
        {cutOff.length === 0
          ? 'From here on, every running server can reach a majority of its group.'
          : `From here on without a majority: ${cutOff.join(', ')}.`}
      </p>
    </section>
  );
}

function Links({ page, step }: { page: PageState; step: RecordedStep }) {
  const { run } = page;
  const link = (event: number | undefined, key: string, word: string) => {
    const other = run.step(event);
    if (other === undefined) return null;
    return (
      <button type="button" onClick={() => page.select(other.event)}>
        <kbd>{key}</kbd> {word}
        <span>
          {run.name(other.node)}, <time>{formatMoment(other.atMs)}</time>
        </span>
      </button>
    );
  };
  return (
    <nav class="links" aria-label="Cause and effect">
      {link(run.causeOf(step), '←', 'caused by')}
      {link(run.effectOf(step), '→', 'leads to')}
    </nav>
  );
}

function Keys({ keyEvents }: { keyEvents: number }) {
  return (
    <p class="keys">
      <kbd>↑</kbd> <kbd>↓</kbd> events <kbd>←</kbd> <kbd>→</kbd> cause, effect <kbd>l</kbd> leader <kbd>f</kbd> fault{' '}
      <kbd>e</kbd> the decisive event <kbd>{keyEvents > 1 ? `1–${keyEvents}` : 1}</kbd> evidence <kbd>p</kbd> your code{' '}
      <kbd>space</kbd> play <kbd>/</kbd> search. <span>The page's address leads back to this event.</span>
    </p>
  );
}
