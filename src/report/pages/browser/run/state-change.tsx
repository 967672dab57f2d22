import { cutMiddle } from '../../../../base/cut-middle.ts';
import { showNumber } from '../../../../base/show-number.ts';
import { showCommand } from '../../../../failures/record/describe-step.ts';
import { type LogEntry, type SavedState, stateAt } from '../../../../failures/record/saved-state.ts';
import type { RecordedRun } from '../../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../../testkit/lab-test/observed-run/run-record.ts';
import { BeforeAndAfter } from './before-and-after.tsx';
import { termClass } from './format.ts';
import { fieldsAround } from './server-state.ts';

/** Entries shown before the first one that changed. */
const CONTEXT = 3;
/** Entries shown of those that were added, or deleted. */
const SHOWN = 6;
const COMMAND_CHARS = 60;
const VALUE_CHARS = 48;

/** The state of a server before a step and after it. */
export function StateChange({ run, step }: { run: RecordedRun; step: RecordedStep }) {
  const fields = fieldsAround(run, step);
  if (fields.length === 0) return null;
  const changed = fields.filter(({ before, after }) => before !== after);
  const same = fields.filter(({ before, after }) => before === after);
  const [before, after] = [stateAt(run, step.node, step.event - 1), stateAt(run, step.node, step.event)];
  const isSame = changed.length === 0 && JSON.stringify(before.log) === JSON.stringify(after.log);
  return (
    <section>
      <h2>
        {run.hasRoles ? 'State' : 'Saved state'} of {run.name(step.node)}{' '}
        <span>{isSame ? 'unchanged' : 'before → after'}</span>
      </h2>
      <ul class="changes">
        {changed.map((change) => (
          <li key={change.name}>
            <span>{change.name}</span>
            <BeforeAndAfter {...change} mostChars={VALUE_CHARS} />
          </li>
        ))}
      </ul>
      <p class="fields">
        {same.map(({ name, after: value }) => (
          <span key={name} title={value}>
            <span class="name">{name}</span> {cutMiddle(value, VALUE_CHARS)}
          </span>
        ))}
      </p>
      {after.opaqueLength === undefined ? null : (
        <p class="faint">It has saved {showNumber(after.opaqueLength)} bytes, in a format that labs cannot decode.</p>
      )}
      {before.logName === undefined && after.logName === undefined ? null : (
        <Log before={before} after={after} applied={run.appliedAt(step.node, step.event)} />
      )}
    </section>
  );
}

function Log({ before, after, applied }: { before: SavedState; after: SavedState; applied: number }) {
  const first = after.log[0]?.index ?? (before.log.at(-1)?.index ?? 0) + 1;
  const trimmed = after.log.length === 0 ? [] : before.log.filter(({ index }) => index < first);
  const kept = before.log.slice(trimmed.length);
  const differs = after.log.findIndex((entry, place) => JSON.stringify(entry) !== JSON.stringify(kept[place]));
  const start = differs < 0 ? Math.min(kept.length, after.log.length) : differs;
  const context = after.log.slice(Math.max(0, start - CONTEXT), start);
  const [removed, added] = [kept.slice(start), after.log.slice(start)];
  const count = after.log.length;
  return (
    <>
      <h3>
        {after.logName ?? before.logName}{' '}
        <span>{count === 0 ? 'empty' : `${showNumber(count)} ${count === 1 ? 'entry' : 'entries'}`}</span>
      </h3>
      <ol class="log">
        {trimmed.length === 0 ? null : <Remark text={`${trimmed[0]!.index} to ${first - 1} went into a snapshot`} />}
        {start <= CONTEXT ? null : <Remark text="" />}
        {context.map((entry) => (
          <Entry key={entry.index} entry={entry} applied={applied} />
        ))}
        <Entries entries={removed} kind="removed" applied={applied} />
        <Entries entries={added} kind="added" applied={applied} />
      </ol>
    </>
  );
}

type EntryKind = 'added' | 'removed';

function Entries({ entries, kind, applied }: { entries: readonly LogEntry[]; kind: EntryKind; applied: number }) {
  const rest = entries.length - SHOWN;
  return (
    <>
      {entries.slice(0, SHOWN).map((entry) => (
        <Entry key={`${kind} ${entry.index}`} entry={entry} kind={kind} applied={applied} />
      ))}
      {rest > 0 ? <Remark text={`${showNumber(rest)} more were ${kind}`} /> : null}
    </>
  );
}

function Entry({ entry, kind, applied }: { entry: LogEntry; kind?: EntryKind; applied: number }) {
  const { index, term, command } = entry;
  return (
    <li class={kind ?? ''}>
      <span class="sign">{kind === undefined ? '' : kind === 'added' ? '+' : '−'}</span>
      <span class="index">{index}</span>
      <span class={`cell ${termClass(term)}`}>t{term}</span>
      <span class="command" title={JSON.stringify(command)}>
        {showCommand(command, COMMAND_CHARS)}
      </span>
      {index === applied ? <span class="faint">applied</span> : null}
    </li>
  );
}

function Remark({ text }: { text: string }) {
  return (
    <li class="faint">
      <span class="sign" />
      <span class="index">…</span>
      {text}
    </li>
  );
}
