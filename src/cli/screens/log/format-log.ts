import chalk from 'chalk';
import { shownLine } from '../../../base/shown-text.ts';
import { windowColumns } from '../../../base/window-columns.ts';
import { wrapText } from '../../../base/wrap-text.ts';
import { logLine } from '../../../report/log/log-line.ts';
import { type LogView, namesNode, viewed } from '../../../report/log/log-view.ts';
import type { LogEntry } from '../../../testkit/lab-test/observed-run/log-entry.ts';
import { endBusy } from '../../spinner.ts';

/** The lines of a run's log, and a note for each filter that has matched nothing. A spinner would run into them, so it ends. */
export function* formatLog(
  entries: Iterable<LogEntry>,
  view: LogView,
  stream: NodeJS.WriteStream = process.stdout,
): Generator<string> {
  endBusy();
  const columns = windowColumns(stream);
  const printers = new Set<string>();
  let lastMs: number | undefined;
  function* noted(): Generator<LogEntry> {
    for (const entry of entries) {
      if (entry.kind === 'print' && entry.who !== '') printers.add(entry.who);
      lastMs = entry.atMs;
      yield entry;
    }
  }
  let isEmpty = true;
  for (const entry of viewed(noted(), view)) {
    isEmpty = false;
    yield logLine(entry, chalk, columns);
  }
  const names = [...printers].sort();
  const others = names.length === 0 ? 'no line is known to be a server’s' : `these have printed: ${names.join(', ')}`;
  const silent = (view.servers ?? []).filter((word) => !names.some((name) => namesNode(word, name)));
  if (silent.length > 0)
    yield wrapText('note: ', `--server ${shownLine(silent.join(','))} matches no line; ${others}`, columns);
  else if (isEmpty && lastMs !== undefined)
    yield wrapText('note: ', `no line matches in that time; the log ends at ${lastMs.toFixed(1)} ms`, columns);
}
