import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { LogEntry } from '../../../../testkit/lab-test/observed-run/log-entry.ts';
import { LOG_MARKS, repeatsText } from '../../../log/log-view.ts';
import { counted, termClass } from './format.ts';
import type { LogState } from './log-state.ts';
import type { PageState } from './page-state.ts';

/** So many lines are drawn on each side of the selected one. The others are a click away. */
const LINES_AROUND = 300;

/** Prints, faults and marked steps, as `--verbose` shows them. */
export function Log({ page }: { page: PageState }) {
  const [entries, selected] = [page.log.entries.value, page.selected.value];
  const list = useRef<HTMLDivElement>(null);
  const [around, setAround] = useState(LINES_AROUND);
  const nearest = entries.findLastIndex(({ moment }) => moment <= selected);
  const [from, to] = [Math.max(0, nearest - around), nearest + around];
  useLayoutEffect(() => {
    const line = list.current?.querySelectorAll('.entry')[Math.max(0, nearest - from)];
    const [own, box] = [line?.getBoundingClientRect(), list.current?.getBoundingClientRect()];
    // In a narrow window, the list may be below the fold, or behind the panel.
    if (own && box && (own.top < box.top || own.bottom > Math.min(box.bottom, innerHeight * 0.8)))
      line?.scrollIntoView({ block: 'center' });
  }, [entries, selected]);
  const more = (count: number, side: string) =>
    count <= 0 ? null : (
      <button type="button" class="all" onClick={() => setAround(2 * around)}>
        Show more of the {counted(count, `${side} line`)}
      </button>
    );
  return (
    <section class="run-log" aria-label="Log">
      <Filters log={page.log} />
      <div class="entries" ref={list}>
        {more(from, 'earlier')}
        {entries.slice(from, to).map((entry, position) => (
          <Entry key={from + position} page={page} entry={entry} isSelected={entry.moment === selected} />
        ))}
        {more(entries.length - to, 'later')}
        {entries.some(({ kind }) => kind === 'print') ? null : <p class="faint">No printed lines.</p>}
      </div>
    </section>
  );
}

function Entry({ page, entry, isSelected }: { page: PageState; entry: LogEntry; isSelected: boolean }) {
  const { kind, moment, atMs, who, text } = entry;
  const node = page.run.record.nodes.findIndex(({ name }) => name === who);
  return (
    <button
      type="button"
      class={`entry step ${kind}`}
      tabIndex={isSelected ? 0 : -1}
      aria-current={isSelected}
      onClick={() => page.select(moment)}
    >
      <span>{LOG_MARKS[kind]}</span>
      <span class="faint">{atMs.toFixed(1)} ms</span>
      <b class={node < 0 ? '' : termClass(node + 1)}>{kind === 'fault' ? 'tester' : who}</b>
      <span>
        {kind === 'print' ? <code>{text}</code> : text} <span class="faint">{repeatsText(entry)}</span>
      </span>
    </button>
  );
}

function Filters({ log }: { log: LogState }) {
  const { servers = [], folds = true, ...times } = log.view.value;
  const printers = useMemo(
    () => [...new Set(log.all.value.flatMap(({ kind, who }) => (kind === 'print' && who !== '' ? who : [])))].sort(),
    [log],
  );
  const time = (name: 'fromMs' | 'toMs', label: string) => (
    <input
      type="number"
      min={0}
      step="any"
      placeholder={label}
      aria-label={label}
      defaultValue={times[name]?.toString()}
      onInput={({ currentTarget: { value } }) => log.change({ [name]: value === '' ? undefined : Number(value) })}
    />
  );
  return (
    <div class="toolbar">
      <select
        aria-label="Server"
        value={servers[0] ?? ''}
        onChange={({ currentTarget: { value } }) => log.change({ servers: value === '' ? undefined : [value] })}
      >
        <option value="">All servers</option>
        {printers.map((name) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
      {time('fromMs', 'From ms')}
      {time('toMs', 'To ms')}
      <button type="button" aria-pressed={folds} onClick={() => log.change({ folds: !folds })}>
        Fold repeats
      </button>
    </div>
  );
}
