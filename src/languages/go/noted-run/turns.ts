import type { RecordedTurn } from '../../../testkit/lab-test/observed-run/run-record.ts';

/** Adds to the turns of a process, by which a replay finds the steps of its readings. @param event 0 if the goroutine works for no node. */
export function addTurn(turns: RecordedTurn[], [marks, goroutine, event]: RecordedTurn): void {
  if (turns.at(-1)?.[0] === marks) turns.pop();
  const [, lastGoroutine, lastEvent] = turns.at(-1) ?? [];
  if (goroutine !== lastGoroutine || event !== lastEvent) turns.push([marks, goroutine, event]);
}
