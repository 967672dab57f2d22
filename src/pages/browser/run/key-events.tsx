import { showNumber } from '../../../base/show-number.ts';
import { summarise } from '../../../failures/explain/summarise.ts';
import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { describeStep, field, nameOf } from '../../../failures/record/describe-step.ts';
import { stateAt } from '../../../failures/record/saved-state.ts';
import type { RecordedStep } from '../../../labs/lab-test/observed-run/run-record.ts';
import { Certainty } from './certainty.tsx';
import { Clamped } from './clamped.tsx';
import { Findings } from './findings.tsx';
import { capital, formatMoment, formatSpan, letterOf, titleBeside } from './format.ts';
import { LogStrip } from './log-strip.tsx';
import type { PageState } from './page-state.ts';
import { RepetitionRate } from './repetition-rate.tsx';
import { fieldsAround } from './server-state.ts';

/** Length above which a headline has smaller letters. */
const LONG_CHARS = 100;

/** The head of the page: the sentence that says what went wrong, and the steps that prove it. */
export function KeyEvents({ page }: { page: PageState }) {
  const { token, title, failure } = page.data;
  const { keyEvents } = page.story;
  if (failure === null) return <Passed page={page} />;
  return (
    <header class="head">
      <p class="test">
        <b>{token}</b> <span>{titleBeside(token, title)}</span>
        <Certainty page={page} />
      </p>
      <h1 class={failure.message.length > LONG_CHARS ? 'long' : ''}>
        <Clamped text={capital(failure.message)} />
      </h1>
      <Lead page={page} />
      <dl class="verdict">
        <div>
          <dt>Expected</dt>
          <dd>
            <Clamped text={failure.expected} />
          </dd>
        </div>
        <div>
          <dt>Actual</dt>
          <dd>
            <Clamped text={failure.actual} />
          </dd>
        </div>
      </dl>
      <ol class="key-events">
        {keyEvents.map((keyEvent, position) => (
          <Card key={position} page={page} keyEvent={keyEvent} position={position} />
        ))}
      </ol>
      <Findings data={page.data} />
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
        <b class="mark passed">passed</b> {summarise(run, steps, { faults, repetition: undefined }).text} ·{' '}
        {formatMoment(endMs)}
      </p>
    </header>
  );
}

function Lead({ page: { data, story, run } }: { page: PageState }) {
  const [repetition] = story.repetitions;
  if (repetition === undefined) return <p class="lead">{capital(data.failure?.statement ?? '')}.</p>;
  const { text, events } = repetition;
  const since = formatMoment(run.step(events[0])?.atMs ?? 0);
  return (
    <p class="lead repeated">
      {capital(text)}: {showNumber(events.length)} times, from {since} to the end.
    </p>
  );
}

const REPEATED_TAGS = {
  before: 'the first time',
  mistake: 'it repeats itself',
  consequence: 'the last time',
};

function Card({ page, keyEvent, position }: { page: PageState; keyEvent: KeyEvent; position: number }) {
  const { run, story, selected } = page;
  const { event, role, text, isSupposed } = keyEvent;
  const step = run.step(event)!;
  const before = run.step(story.keyEvents[position - 1]?.event);
  const isRepeated = story.repetitions.length > 0 && story.keyEvents.length > 1;
  const mistake = role === 'mistake' ? `${isSupposed ? 'probably ' : ''}the mistake` : '';
  const tag = isRepeated ? REPEATED_TAGS[role] : mistake;
  return (
    <li class={`key-event ${role}`}>
      <button type="button" aria-pressed={selected.value === event} onClick={() => page.select(event)}>
        <span class="when">
          <i class="pin">{letterOf(position)}</i>
          {formatMoment(step.atMs, page.digits)}
          {before === undefined ? null : <span>+{formatSpan(step.atMs - before.atMs)}</span>}
          {tag === '' ? null : <em>{tag}</em>}
        </span>
        <strong>{capital(text)}</strong>
        {isRepeated && role === 'consequence' ? (
          <RepetitionRate run={run} repetition={story.repetitions[0]!} />
        ) : (
          <Figure page={page} step={step} named={keyEvent.index} />
        )}
      </button>
    </li>
  );
}

const CHANGES_MAX = 2;

/** The server's state around the step: what changed, and the ends of the logs that the step compares. */
function Figure({ page: { run }, step, named }: { page: PageState; step: RecordedStep; named: number | undefined }) {
  if (run.isClient(step.node)) return null;
  const fields = fieldsAround(run, step);
  const changes = fields.filter(({ before, after }) => before !== after);
  const shown = changes.filter(({ name }) => name !== 'role' && name !== 'applied up to').slice(0, CHANGES_MAX);
  const message = run.messageOf(step);
  const isRefusedVote = describeStep(run, step).isRefusal && message !== undefined && nameOf(message) === 'RequestVote';
  const vote = isRefusedVote
    ? fields.find(({ name, before, after }) => /^votedFor$/i.test(name) && before === after)
    : undefined;
  const isAboutLogs = message !== undefined && /^(RequestVote|AppendEntries)$/.test(nameOf(message));
  const servers = isAboutLogs ? [...new Set([message.from, message.to])] : [step.node];
  const asked = isAboutLogs ? field(run.value(message.args), 'prevLogIndex') : undefined;
  const index = named ?? step.applies?.at(-1)?.index ?? (asked as number | undefined);
  const logs = servers.map((server) => ({
    server,
    ...stateAt(run, server, server === step.node ? step.event - 1 : step.event),
  }));
  return (
    <span class="figure">
      {shown.map(({ name, before, after }) => (
        <span key={name} class="change">
          {name} <del>{before}</del> → <ins>{after}</ins>
        </span>
      ))}
      {vote === undefined ? null : (
        <span class="change">
          {vote.name} <b>{vote.after}</b>, as before
        </span>
      )}
      {logs.some(({ log }) => log.length > 0) && (isAboutLogs || index !== undefined)
        ? logs.map(({ server, log }) => <LogStrip key={server} name={run.name(server)} log={log} index={index} />)
        : null}
    </span>
  );
}
