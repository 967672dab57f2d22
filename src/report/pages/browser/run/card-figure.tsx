import type { KeyEvent } from '../../../../failures/obligations/key-event.ts';
import type { CodeOfRun } from '../../../../failures/own-code/code-of-run.ts';
import { field, nameOf } from '../../../../failures/record/describe-step.ts';
import { type LogEntry, stateAt } from '../../../../failures/record/saved-state.ts';
import { isOfRaft } from '../../../../failures/source/is-of-raft.ts';
import { showPath, showValue } from '../../../../harness/nodes/variables/value.ts';
import type { RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import { BeforeAndAfter } from './before-and-after.tsx';
import { changesOfKey } from './changes-of-key.ts';
import { termClass } from './format.ts';
import type { PageState } from './page-state.ts';
import { fieldsAround } from './server-state.ts';

const CHANGES_MAX = 2;
const ENTRIES_SHOWN = 4;
const NAME_CHARS = 16;
const VALUE_CHARS = 28;

/** The picture on a key event's card. If the trail is that of a service, Raft has kept its rules, and its state would only distract. */
export function CardFigure({ page, step, keyEvent }: { page: PageState; step: RecordedStep; keyEvent: KeyEvent }) {
  if (!page.explanation.followed?.hasClients) return <RaftFigure page={page} step={step} named={keyEvent.index} />;
  return page.code === undefined ? null : <ServiceFigure code={page.code} step={step} failedKey={page.data.key} />;
}

/** What the step has changed in the service. The entries of tables say more than counters, so they come first. */
function ServiceFigure({
  code,
  step,
  failedKey,
}: {
  code: CodeOfRun;
  step: RecordedStep;
  failedKey: string | undefined;
}) {
  const all = (step.told === 'boot' ? [] : code.variables.differencesIn(step))
    .filter(({ path, site, after }) => path[0] !== '.rf' && !isOfRaft(code.statementAt(site)) && after !== undefined)
    .sort((a, b) => b.path.length - a.path.length);
  const own = changesOfKey(all, failedKey, step.applies?.length ?? 0);
  return (
    <span class="figure">
      {own.slice(0, CHANGES_MAX).map(({ path, before = 'none', after = '' }) => (
        <span key={showPath(path)} class="change" title={showPath(path)}>
          {showValue(showPath(path.slice(-2)), NAME_CHARS)}{' '}
          <BeforeAndAfter before={before} after={after} mostChars={VALUE_CHARS} />
        </span>
      ))}
    </span>
  );
}

/** The server's state around the step: what changed, and the ends of the logs that the step compares. */
function RaftFigure({
  page: { run },
  step,
  named,
}: {
  page: PageState;
  step: RecordedStep;
  named: number | undefined;
}) {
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
          {name} <BeforeAndAfter before={before} after={after} mostChars={VALUE_CHARS} />
        </span>
      ))}
      {logs.some(({ log }) => log.length > 0) && (isAboutLogs || index !== undefined)
        ? logs.map(({ server, log }) => <LogStrip key={server} name={run.name(server)} log={log} index={index} />)
        : null}
    </span>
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
