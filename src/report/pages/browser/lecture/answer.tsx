import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LectureActions, LectureState, Played, PlayRequest, QuestionView, Slider } from '../../lecture-data.ts';
import { RunFrame } from '../live/run-frame.tsx';
import type { Server } from '../live/server.ts';
import { useKeys } from '../live/use-keys.ts';
import { capital } from '../run/format.ts';
import { CostChart } from './cost-chart.tsx';

export type LectureServer = Server<LectureState, LectureActions>;
type Numbers = PlayRequest['numbers'];

interface Props {
  server: LectureServer;
  question: QuestionView;
  /** The runs with the question's own numbers. */
  usual: Played;
  guess: string | undefined;
  onBack(): void;
  onNext(): void;
}

/** The run that answers a question, with the rule as a switch and the numbers as sliders. */
export function Answer({ server, question, usual, guess, onBack, onNext }: Props) {
  const { name, figure, rule, bug, sliders, isWhatIf } = question;
  const [isRuleOff, setRuleOff] = useState(isWhatIf);
  const [numbers, setNumbers] = useState<Numbers>({});
  const [axis, setAxis] = useState(sliders[0]!);
  const [hasEvents, showEvents] = useState(false);
  const { answer, last, error } = server.useAnswer('play', { name, numbers });
  const events = server.useAnswer('events', hasEvents && answer ? { name, numbers, isRuleOff } : undefined).last;
  const series = useSeries(
    server,
    axis.values.map((value) => ({ name, numbers: moved(numbers, axis, value) })),
    (answer ?? error) !== undefined,
  );
  const switchRule = () => setRuleOff(!isRuleOff);
  const keys = {
    r: switchRule,
    v: () => showEvents(!hasEvents),
    Escape: onBack,
    PageUp: onBack,
    PageDown: isRuleOff === isWhatIf ? switchRule : onNext,
  };
  useKeys({ ...keys, ArrowLeft: onBack, ArrowRight: onNext });
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current?.focus({ preventScroll: true }), [hasEvents]);

  const { seen, outcome, scene } = (last?.answer ?? usual)[isRuleOff ? 1 : 0];
  const isAsAsked = isRuleOff === isWhatIf && Object.keys(numbers).length === 0;
  const waits = answer === undefined ? 'waits' : '';
  const move = (slider: Slider, value: number) => {
    setAxis(slider);
    setNumbers(moved(numbers, slider, value));
  };
  return (
    <main class="answered">
      <div class="controls">
        <p class="question">{question.question}</p>
        <div class={`seen ${error === undefined ? `${outcome} ${waits}` : 'other'}`} aria-live="polite">
          <h1 ref={heading} tabIndex={-1}>
            {capital(error ?? seen)}
          </h1>
          {guess === undefined || !isAsAsked ? null : <p>{guess === seen ? 'As you said.' : `You said: ${guess}.`}</p>}
        </div>
        <button type="button" class="rule" role="switch" aria-checked={!isRuleOff} onClick={switchRule}>
          <i />
          <span>
            <b>
              {isRuleOff ? 'Without the rule' : 'With the rule'} <kbd>r</kbd>
            </b>
            {capital(isRuleOff ? bug : rule)}
          </span>
        </button>
        {sliders.map((slider) => (
          <Range
            key={slider.id}
            slider={slider}
            value={numbers[slider.id] ?? slider.usual}
            onMove={(value) => move(slider, value)}
          />
        ))}
        <CostChart
          axis={axis}
          series={series}
          usual={usual}
          now={{ value: numbers[axis.id] ?? axis.usual, isRuleOff }}
        />
      </div>
      <section class={`run ${waits}`} aria-label="The run">
        {figure.length === 0 || hasEvents ? null : <pre class={scene === '' ? 'alone' : ''}>{figure.join('\n')}</pre>}
        {hasEvents && events !== undefined ? (
          <RunFrame
            path={events.answer}
            answer={events}
            title="Every event"
            keys={keys}
            head="none"
            onDrawn={(run) => document.activeElement === heading.current && run.window.focus()}
          />
        ) : (
          <div
            class="picture"
            ref={(box) =>
              box?.firstElementChild?.setAttribute('aria-label', 'The messages of the run, in the order of time')
            }
            dangerouslySetInnerHTML={{ __html: scene }}
          />
        )}
      </section>
      <nav class="moves" aria-label="Questions">
        <button type="button" onClick={onBack}>
          <kbd>←</kbd> The question
        </button>
        <button type="button" onClick={keys.v}>
          {hasEvents ? 'The picture' : 'Every event'} <kbd>v</kbd>
        </button>
        <button type="button" onClick={onNext}>
          Next <kbd>→</kbd>
        </button>
      </nav>
    </main>
  );
}

function Range({
  slider: { title, unit, values },
  value,
  onMove,
}: {
  slider: Slider;
  value: number;
  onMove(value: number): void;
}) {
  return (
    <div class="knob">
      <span aria-hidden="true">
        {capital(title)} <b>{`${value} ${unit}`}</b>
      </span>
      <input
        type="range"
        aria-label={capital(title)}
        aria-valuetext={`${value} ${unit}`}
        max={values.length - 1}
        value={values.indexOf(value)}
        onInput={({ currentTarget }) => onMove(values[currentTarget.valueAsNumber] ?? value)}
      />
    </div>
  );
}

function moved(numbers: Numbers, { id, usual }: Slider, value: number): Numbers {
  const all = Object.entries({ ...numbers, [id]: value }).sort();
  return Object.fromEntries(all.filter(([each]) => each !== id || value !== usual));
}

/** A hook that plays requests one after the other. A result is undefined until it is there, or if there can be none. */
function useSeries(server: LectureServer, requests: readonly PlayRequest[], mayPlay: boolean): (Played | undefined)[] {
  const [results, setResults] = useState<ReadonlyMap<string, Played | undefined>>(new Map());
  const next = requests.find((request) => !results.has(JSON.stringify(request)));
  const { answer, error } = server.useAnswer('play', mayPlay ? next : undefined);
  useLayoutEffect(() => {
    if ((answer ?? error) !== undefined) setResults(new Map(results).set(JSON.stringify(next), answer));
  }, [answer, error]);
  return requests.map((request) => results.get(JSON.stringify(request)));
}
