import type { Await, Misuse, PromiseNote } from '../../../harness/nodes/variables/typescript/promise-note.ts';

/** The promises of a run in TypeScript. */
export interface RecordedPromises {
  /** `since` and `until` are events. A wait without `until` lasts as long as its node. */
  awaits: (Await & { since: number; until?: number })[];
  misuses: (Misuse & { event: number })[];
  rejection?: PromiseNote['rejection'];
}

export class PromiseRecorder {
  readonly recorded: RecordedPromises = { awaits: [], misuses: [] };
  readonly #open = new Map<string, RecordedPromises['awaits'][number]>();

  add(event: number, node: number, { begun, ended, misuses, rejection }: PromiseNote): void {
    for (const id of ended) {
      Object.assign(this.#open.get(`${node} ${id}`) ?? {}, { until: event });
      this.#open.delete(`${node} ${id}`);
    }
    for (const { id, sites, caller, task } of begun) {
      const wait = { id, sites, caller, task, since: event };
      this.#open.set(`${node} ${id}`, wait);
      this.recorded.awaits.push(wait);
    }
    for (const misuse of misuses) this.recorded.misuses.push({ ...misuse, event });
    this.recorded.rejection ??= rejection;
  }
}
