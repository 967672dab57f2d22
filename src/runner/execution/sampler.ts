import { BUNDLE_NAME } from '../../harness/nodes/bundle.ts';
import type { StartedRun } from '../../testkit/lab-test/run-test.ts';
import type { Profile } from './messages.ts';

/** Frames that a sample looks at. The submission's may lie below those of the prelude. */
const FRAMES_MAX = 30;
const FRAME_CHARS_MAX = 300;

/**
 * Looks at a worker's main thread for the watchdog, which calls these methods by interrupting the thread. That happens
 * only after a limit has been reached.
 */
export class Sampler {
  readonly #counts = new Map<string, number>();
  #run: StartedRun | undefined;
  /** The samples inside a call, less the others. */
  #surplusInCalls = 0;

  follow(run: StartedRun): void {
    this.#run = run;
  }

  /** Notes the place in the submission's code at which the thread is. Returns false if it is elsewhere. */
  sample(): boolean {
    const { stack, isInCall } = this.#run?.host.runningLine?.() ?? { stack: bundleFrames(), isInCall: false };
    this.#surplusInCalls += isInCall ? 1 : -1;
    if (stack !== '') this.#counts.set(stack, (this.#counts.get(stack) ?? 0) + 1);
    return stack !== '';
  }

  profile(): Profile {
    const samples = [...this.#counts].sort(([, a], [, b]) => b - a);
    return { samples, activity: this.#run?.activity.read(), isInCall: this.#surplusInCalls > 0 };
  }
}

function bundleFrames(): string {
  Error.stackTraceLimit = FRAMES_MAX;
  const frames = String(new Error().stack).split('\n');
  return frames.filter((frame) => frame.includes(BUNDLE_NAME) && frame.length <= FRAME_CHARS_MAX).join('\n');
}
