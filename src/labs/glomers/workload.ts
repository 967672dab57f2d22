import type { Rule } from '../../base/contract.ts';
import type { RandomStream } from '../../base/random.ts';
import type { Body } from '../../testkit/lab-test/observed-run/maelstrom-message.ts';
import type { Client, ClientScene, ReplyForms } from './client.ts';
import type { Settings } from './settings.ts';

/** Time that Maelstrom gives the nodes between the last request and the final reads. */
export const RECOVERY_MS = 10_000;

/** Pauses before final reads that are repeated until they are complete. Retries with a growing pause need the last ones. */
export const RECOVERY_STEPS_MS = [2_000, 8_000, 10_000, 10_000] as const;

/** The requests of clients, and the rules for the replies. To add one, write a file and a line in `workloads/registry.ts`. */
export interface Workload {
  readonly property: Rule;
  readonly forms: ReplyForms;
  begin(scene: Scene): WorkloadRun;
}

export interface Scene extends ClientScene {
  readonly settings: Settings;
  readonly random: RandomStream;
  /** Number of operations that clients have begun within the time limit. */
  operations: number;
}

/** A workload in one run. */
export interface WorkloadRun {
  /** A request that every node gets after `init`. */
  readonly greeting?: Body;
  /** Carries out one operation. */
  operate(client: Client): Promise<unknown>;
  /** Judges the history so far. @throws PropertyViolated */
  judge?(): void;
  /** Judges the state that the nodes reach after the last operation. @param clients one for each node. */
  finish?(clients: readonly Client[]): Promise<void>;
  /** Figures that say more than the number of messages per operation. */
  figures?(): string | undefined;
}
