import { known } from '../../base/assert.ts';
import type { Sandbox } from '../../base/sandbox/sandbox.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import type { BuiltOriginals, LoadedSubmission } from '../submission/loaded-submission.ts';
import type { WorkerSource } from './idle-workers.ts';
import type { ResultMessage, RunMessage } from './messages.ts';
import type { RunProgress } from './run-progress.ts';

/** Answers the request for a run of a handout's own test, as a worker does for a port. Above it the two are alike. */
export interface OriginalsPlayer {
  play(original: Original, request: RunMessage, entry: string): Promise<ResultMessage>;
  close(): void;
}

export interface PlayerOptions {
  submission: LoadedSubmission;
  limits: { memoryMb: number; stepCpuMs: number; cpuS: number };
  consoleFd: number | undefined;
  /** Absent: code runs with the rights of this process. */
  sandbox?: Sandbox | undefined;
  workers?: WorkerSource | undefined;
  onProgress?: (progress: RunProgress) => void;
  onRealClock?: ((reason: string) => void) | undefined;
}

/** What every build of a handout's own tests returns. It brings its player, so only a command with such tests loads one. */
export interface PlayableOriginals extends BuiltOriginals {
  /** The player takes the tests of the submission's other packages, too. */
  newPlayer(options: PlayerOptions): OriginalsPlayer;
}

/** A player for a submission whose bundle for this lab has a handout's own tests. */
export function newPlayer(entry: string, options: PlayerOptions): OriginalsPlayer {
  const originals = known(options.submission.bundleOf(entry).originals, `tests of ${entry}`);
  return (originals as PlayableOriginals).newPlayer(options);
}
