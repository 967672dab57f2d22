import { useLayoutEffect, useState } from 'preact/hooks';
import { summarise } from '../../../failures/explain/summarise.ts';
import type { KeyEvent } from '../../../failures/obligations/obligation.ts';
import { field, nameOf } from '../../../failures/record/describe-step.ts';
import { type LogEntry, stateAt } from '../../../failures/record/saved-state.ts';
import { NO_PLACE } from '../../../report/place-text.ts';
import { certaintyWords } from '../../../testkit/lab-test/certainty.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { showScenarioLine } from '../../../testkit/lab-test/user-scenario.ts';
import { Findings } from './findings.tsx';
import { asSentences, capital, formatMoment, formatSpan, letterOf, termClass, titleBeside } from './format.ts';
import type { PageState } from './page-state.ts';
import { fieldsAround } from './server-state.ts';
import { PlacedLine } from './source-line.tsx';
import { useWidth } from './use-width.ts';

/** Length above which a headline has smaller letters. */
const LONG_CHARS = 100;

const CHANGES_MAX = 2;
const ENTRIES_SHOWN = 4;

/** The head of the page: the sentence that says what went wrong, and the steps that prove it. */
export function KeyEvents({ page }: { page: PageState }) {
  const { token, title, failure, answer, hint, place, isExamined } = page.data;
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
      {/* The only property of a handout's test is that it passes, which would read as a claim here. */}
      {page.data.record.original ? null : (
        <p class={page.data.tellsRule ? 'lead rule' : 'lead'}>{capital(failure.statement ?? '')}.</p>
      )}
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
      {!isExamined && place === undefined ? null : (
        <p class="fact proved">
          <span class="faint">Place</span>{' '}
          {place === undefined ? <span>{NO_PLACE}</span> : <PlacedLine {...place} data={page.data} />}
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
  const { event, role, text, isUnlinked } = keyEvent;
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
        <strong>{capital(text)}</strong>
        {/* If the trail is that of a service, Raft has kept its rules, and its state would only distract. */}
        {explanation.followed?.isJob === false ? null : <Figure page={page} step={step} named={keyEvent.index} />}
      </button>
    </li>
  );
}

/** The server's state around the step: what changed, and the ends of the logs that the step compares. */
function Figure({ page: { run }, step, named }: { page: PageState; step: RecordedStep; named: number | undefined }) {
  if (run.isClient(step.node)) return null;
  const changes = fieldsAround(run, step).filter(({ before, after }) => before !== after);
  const shown = changes.filter(({ name }) => name !== 'role' && name !== 'applied up to').slice(0, CHANGES_MAX);
  const message = run.messageOf(step);
  const isAboutLogs = message !== undefined && /^(RequestVote|AppendEntries)$/.test(nameOf(message));
  const servers = isAboutLogs ? [...new Set([message.from, message.to])] : [step.node];
  const asked = isAboutLogs ? field(run.value(message.args), 'prevLogIndex') : undefined;
  const index = named ?? step.applies?.at(-1)?.index ?? (asked as number | undefined);
  const logs = servers
    .map((server) => ({ server, ...stateAt(run, server, server === step.node ? step.event - 1 : step.event) }))
    .filter(({ opaqueLength }) => !opaqueLength);
  return (
    <span class="figure">
      {shown.map(({ name, before, after }) => (
        <span key={name} class="change one-line">
          {name} <del>{before}</del> → <ins>{after}</ins>
        </span>
      ))}
      {logs.some(({ log }) => log.length > 0) && (isAboutLogs || index !== undefined)
        ? logs.map(({ server, log }) => <LogStrip key={server} name={run.name(server)} log={log} index={index} />)
        : null}
    </span>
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

/** The terms of a few entries of a log, around an index or at its end. The entry at the index is outlined, or missing. */
function LogStrip({ name, log, index }: { name: string; log: readonly LogEntry[]; index: number | undefined }) {
  const last = log.at(-1)?.index ?? 0;
  // What is gone from the log is in a snapshot.
  const first = Math.max(log[0]?.index ?? 1, (index ?? last) - ENTRIES_SHOWN + 2);
  const shown = Array.from({ length: ENTRIES_SHOWN }, (_, place) => first + place).filter(
    (position) => position <= Math.max(last, index ?? 0),
  );
  return (
    <span class="strip">
      <span class="who">{name}</span>
      {first > 1 ? <span class="cell none">…</span> : null}
      {shown.map((position) => {
        const entry = log.find((candidate) => candidate.index === position);
        const isAsked = position === index ? 'asked' : '';
        return (
          <span key={position} class={`cell ${entry === undefined ? 'none' : termClass(entry.term)} ${isAsked}`}>
            <small>{position}</small>
            {entry === undefined ? '–' : `t${entry.term}`}
          </span>
        );
      })}
      {log.length === 0 && shown.length === 0 ? <span class="cell none">empty</span> : null}
    </span>
  );
}
