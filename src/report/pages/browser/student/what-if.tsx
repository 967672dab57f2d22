import { useEffect, useRef, useState } from 'preact/hooks';
import type { FaultView, RunRequest, RunView } from '../../student-data.ts';
import { WithCode } from '../live/with-code.tsx';
import { capital, counted, formatMoment } from '../run/format.ts';
import { keyOf, type StudentPage } from './page.ts';

const SERVERS = [3, 5, 7];
const SLOWNESS = [1, 5, 20];

interface Props {
  page: StudentPage;
  /** The runs of today's code that have been shown, by their keys. */
  views: Readonly<Record<string, RunView>>;
  build: string | undefined;
}

/** Questions about the run in view. A click asks one, and the answer is another tab. */
export function WhatIf({ page, views, build }: Props) {
  const { request } = page.shown;
  const { test, seed, code, variation = {} } = request;
  const [large, setLarge] = useState<RunRequest>();
  const smallest = page.server.useAnswer('shrink', large, build);
  useEffect(() => {
    if (smallest.answer === undefined) return;
    page.show({ label: 'smallest', ...smallest.answer, build });
    setLarge(undefined);
  }, [smallest.answer]);
  const box = useRef<HTMLElement>(null);
  const isAsking = page.isAsking.value;
  useEffect(() => box.current?.querySelector('button')?.focus(), [isAsking]);
  if (!isAsking) return null;

  const moreSeeds = (
    <button type="button" onClick={() => page.server.tell('moreSeeds', test)}>
      100 more seeds
    </button>
  );
  if (page.test(test)?.isOriginal) {
    return (
      <section class="what-if" aria-label="What if" ref={box}>
        <span class="group">{moreSeeds}</span>
        <p class="faint">
          This is the course’s own test, so only its seed can change. Our tests can also be varied and shrunk.
        </p>
      </section>
    );
  }

  const [plain, view] = [views[keyOf({ test, seed })], views[keyOf(request)]];
  const omitted = variation.omittedFaults ?? [];
  const leftOut = plain?.faults.filter(({ position }) => view === undefined || omitted.includes(position)) ?? [];
  const faults = [...leftOut, ...(view?.faults ?? [])].sort((a, b) => a.position - b.position);
  const ask = (change: Partial<RunRequest>) => {
    const next = { ...request, ...change, variation: { ...variation, ...change.variation } };
    page.show({ label: labelOf(next, faults), request: next });
  };
  const toggleFault = (position: number) => {
    const next = omitted.includes(position) ? omitted.filter((each) => each !== position) : [...omitted, position];
    ask({ variation: { omittedFaults: next.length === 0 ? undefined : next.sort((a, b) => a - b) } });
  };
  const isSearching = large !== undefined && smallest.error === undefined;
  return (
    <section class="what-if" aria-label="What if" ref={box}>
      <div class="asks">
        <Choice
          title="Servers"
          values={[...new Set([...SERVERS, plain?.peers || 3])].sort((a, b) => a - b)}
          chosen={variation.servers ?? plain?.peers}
          onChoose={(servers) => ask({ variation: { servers: servers === plain?.peers ? undefined : servers } })}
        />
        <Choice
          title="Latency"
          unit=" ×"
          values={SLOWNESS}
          chosen={variation.slowness ?? 1}
          onChoose={(slowness) => ask({ variation: { slowness: slowness === 1 ? undefined : slowness } })}
        />
        {page.state.folder.hasReference ? (
          <Choice
            title="Code"
            values={['yours', 'reference']}
            chosen={code ?? 'yours'}
            onChoose={(whose) => ask({ code: whose === 'yours' ? undefined : 'reference' })}
          />
        ) : null}
        <span class="group">
          {moreSeeds}
          <button
            type="button"
            disabled={view?.state !== 'failed' && !isSearching}
            onClick={() => setLarge(large === undefined ? request : undefined)}
          >
            {isSearching ? 'Searching … stop' : 'Smallest run that fails'}
          </button>
        </span>
      </div>
      {smallest.error === undefined ? null : (
        <p class="faint">
          <WithCode text={capital(smallest.error)} />
        </p>
      )}
      {faults.length > 0 && <Faults faults={faults} omitted={omitted} onToggle={toggleFault} />}
      {faults.length === 0 && view !== undefined && (
        <p class="faint">
          {view.hasFixedFaults
            ? 'The test needs all faults of this run, so none can be left out.'
            : 'This run has no faults.'}
        </p>
      )}
    </section>
  );
}

interface ChoiceProps<Value> {
  title: string;
  unit?: string;
  values: readonly Value[];
  chosen: Value | undefined;
  onChoose(value: Value): void;
}

function Choice<Value extends string | number>({ title, unit, values, chosen, onChoose }: ChoiceProps<Value>) {
  return (
    <fieldset>
      <legend>{title}</legend>
      <span class="group">
        {values.map((value) => (
          <button key={value} type="button" aria-pressed={value === chosen} onClick={() => onChoose(value)}>
            {value}
            {unit}
          </button>
        ))}
      </span>
    </fieldset>
  );
}

interface FaultsProps {
  faults: readonly FaultView[];
  omitted: readonly number[];
  onToggle(position: number): void;
}

function Faults({ faults, omitted, onToggle }: FaultsProps) {
  return (
    <fieldset class="faults">
      <legend>Leave out</legend>
      {faults.map(({ position, atMs, text, isRepair }) => (
        <button
          key={position}
          type="button"
          class={isRepair ? 'repair' : ''}
          aria-pressed={omitted.includes(position)}
          onClick={() => onToggle(position)}
        >
          <small>{formatMoment(atMs)}</small> {shortOf(text)}
        </button>
      ))}
    </fieldset>
  );
}

/** `the reference, 7 servers, without “crash server 2”` */
function labelOf({ code, variation = {} }: RunRequest, faults: readonly FaultView[]): string {
  const { servers, slowness, omittedFaults = [] } = variation;
  const only = omittedFaults.length === 1 ? faults.find(({ position }) => position === omittedFaults[0]) : undefined;
  const changes = [
    code && { reference: 'the reference', earlier: 'before the change' }[code],
    servers && `${servers} servers`,
    slowness && `latency ${slowness} ×`,
    omittedFaults.length > 0 && `without ${only ? `“${shortOf(only.text)}”` : counted(omittedFaults.length, 'fault')}`,
  ];
  return changes.filter(Boolean).join(', ') || 'with all faults';
}

/** `partition {server 0, server 3} | {server 1}` → `partition 0 3 | 1` */
function shortOf(text: string): string {
  return text.replaceAll(/\{[^}]*\}/g, (group) => group.slice(1, -1).replaceAll(/server |,/g, ''));
}
