import { useLayoutEffect, useState } from 'preact/hooks';
import { summarise } from '../../../../failures/explain/summarise.ts';
import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import { sentenceOf } from '../../../../failures/record/row.ts';
import { certaintyWords } from '../../../../testkit/lab-test/certainty.ts';
import { showScenarioLine } from '../../../../testkit/lab-test/user-scenario.ts';
import { CardFigure } from './card-figure.tsx';
import { Findings } from './findings.tsx';
import { asSentences, capital, formatMoment, formatSpan, letterOf, titleBeside } from './format.ts';
import type { PageState } from './page-state.ts';
import { PlacedLine } from './source-line.tsx';
import { useWidth } from './use-width.ts';

/** Length above which a headline has smaller letters. */
const LONG_CHARS = 100;

/** The head of the page: the sentence that says what went wrong, and the steps that prove it. */
export function KeyEvents({ page }: { page: PageState }) {
  const { token, title, failure, answer, hint, place } = page.data;
  const { keyEvents } = page.explanation;
  if (failure === null) return <Passed page={page} />;
  return (
    <header class={`head ${page.isAtStory ? '' : 'brief'}`}>
      <p class="test">
        <b>{token}</b> <span class="one-line">{titleBeside(token, title)}</span>
      </p>
      <h1 class={failure.message.length > LONG_CHARS ? 'long' : ''}>
        <Clamped text={capital(failure.message)} />
      </h1>
      <Rule page={page} />
      <dl class="verdict">
        {Object.entries({
          Answer: answer?.seen,
          Expected: failure.expected,
          Actual: failure.actual,
          'Short run': failure.shortRun,
          Scenario: failure.scenario && showScenarioLine(failure.scenario),
        }).map(
          ([name, text]) =>
            text && (
              <div key={name}>
                <dt>{name}</dt>
                <dd>
                  <Clamped text={text} />
                </dd>
              </div>
            ),
        )}
      </dl>
      {answer?.figure.length ? <pre class="blackboard">{answer.figure.join('\n')}</pre> : null}
      <ol class="key-events">
        {keyEvents.map((keyEvent, position) => (
          <Card key={position} page={page} keyEvent={keyEvent} position={position} />
        ))}
      </ol>
      {place === undefined ? null : (
        <p class="fact proved">
          <span class="faint">Place</span> <PlacedLine {...place} data={page.data} />
        </p>
      )}
      {hint ? (
        <p class="fact hint">
          <span class="faint">Hint</span> <span>{asSentences(hint)}</span>
        </p>
      ) : null}
      <Findings page={page} />
    </header>
  );
}

/** Without its name, a rule would read as a claim about the run. The only rule of a handout's test is that it passes. */
function Rule({ page: { data } }: { page: PageState }) {
  const [name, text] = data.answer?.premise ?? ['Rule', data.failure?.statement];
  if (data.record.original || !text) return null;
  return (
    <p class={data.tellsRule || data.answer ? 'lead rule' : 'lead'}>
      <b>{name}:</b> {asSentences(text)}
    </p>
  );
}

/** The head of a run that passed: what happened in it, in numbers. */
function Passed({ page: { data, run } }: { page: PageState }) {
  const { steps, faults, endMs } = data.record;
  return (
    <header class="head passed">
      <p class="test">
        <b>{data.token}</b>
      </p>
      <h1>{capital(data.title)}</h1>
      <p class="lead">
        <b class="mark passed">passed</b> {summarise(run, steps, faults).text} · {formatMoment(endMs)}
      </p>
    </header>
  );
}

function Card({ page, keyEvent, position }: { page: PageState; keyEvent: KeyEvent; position: number }) {
  const { run, explanation, selected } = page;
  const { event, role, isUnlinked } = keyEvent;
  const step = run.step(event)!;
  const before = run.step(explanation.keyEvents[position - 1]?.event);
  const mistake = role === 'mistake' ? certaintyWords('step', keyEvent) : '';
  const tag = isUnlinked ? 'perhaps unrelated' : mistake;
  return (
    <li class={`key-event ${isUnlinked ? 'unlinked' : role}`}>
      <button type="button" aria-pressed={selected.value === event} onClick={() => page.select(event)}>
        <span class="when">
          <i class="pin">{letterOf(position)}</i>
          {formatMoment(step.atMs, page.digits)}
          {before === undefined ? null : <span>+{formatSpan(step.atMs - before.atMs)}</span>}
          {tag === '' ? null : <em>{tag}</em>}
        </span>
        <strong>{capital(sentenceOf(run, keyEvent))}</strong>
        <CardFigure page={page} step={step} keyEvent={keyEvent} />
      </button>
    </li>
  );
}

/** A text of any length. A long one ends in an ellipsis, and a button shows the rest. */
function Clamped({ text }: { text: string }) {
  const { ref, width } = useWidth<HTMLSpanElement>();
  const [isCut, setCut] = useState(false);
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => {
    const { scrollHeight = 0, clientHeight = 0 } = ref.current ?? {};
    // Tall letters reach a few pixels beyond their line.
    setCut(scrollHeight > clientHeight + 8);
  }, [width]);
  return (
    <>
      <span ref={ref} class={isOpen ? '' : 'clamped'}>
        {text}
      </span>
      {isCut || isOpen ? (
        <button type="button" class="all" onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Show less' : 'Show all'}
        </button>
      ) : null}
    </>
  );
}
