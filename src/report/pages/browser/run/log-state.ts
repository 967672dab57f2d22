import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ExplainedEvents } from '../../../../failures/explain/explained-events.ts';
import type { LogEntry } from '../../../../testkit/lab-test/observed-run/log-entry.ts';
import { type LogView, viewed } from '../../../log/log-view.ts';
import { runLog } from '../../../log/run-log.ts';

/** The run's log, which takes the place of the diagram while it is open. */
export class LogState {
  readonly isOpen = signal(false);
  readonly view = signal<LogView>({});
  readonly all: ReadonlySignal<readonly LogEntry[]>;
  readonly entries: ReadonlySignal<readonly LogEntry[]>;

  /** @param query the text that a printed line has to contain. */
  constructor(explanation: ExplainedEvents, query: ReadonlySignal<string>) {
    this.all = computed(() => runLog(explanation));
    this.entries = computed(() => {
      const wanted = query.value.toLowerCase();
      const found = this.all.value.filter(({ kind, text }) => kind !== 'print' || text.toLowerCase().includes(wanted));
      return [...viewed(found, this.view.value)];
    });
  }

  change(change: LogView): void {
    this.view.value = { ...this.view.value, ...change };
  }
}
