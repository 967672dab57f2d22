import { type ChildProcess, fork } from 'node:child_process';
import { childEnvironment } from '../../base/child-environment.ts';
import { SHORT_LIVED_CODE } from '../../base/engine-options.ts';
import { packagePath } from '../../base/package-path.ts';
import type { Played, PlayRequest } from '../../report/pages/lecture-data.ts';
import { nothingToShow } from '../../report/server/site.ts';

/** With `isRuleOff`, the result is the page of that run. */
export type PlayerRequest = PlayRequest & { isRuleOff?: boolean };
export type PlayerAnswer = { result: Played | string } | { error: string };

/** Time that a run may still take when nobody waits for it any more. A new process needs about as long to start. */
const GRACE_MS = 1_000;

/** Plays one question after the other in a process of its own. With other numbers, a script may never end. */
export class Player {
  #child: ChildProcess | undefined;
  #last: Promise<unknown> = Promise.resolve();

  /** @throws LabsError when the question cannot be played. */
  play(request: PlayerRequest, signal: AbortSignal): Promise<Played | string> {
    const playing = this.#last.then(() => this.#play(request, signal));
    this.#last = playing.catch(() => undefined);
    return playing;
  }

  close(): void {
    this.#child?.kill('SIGKILL');
    this.#child = undefined;
  }

  async #play(request: PlayerRequest, signal: AbortSignal): Promise<Played | string> {
    signal.throwIfAborted();
    const program = packagePath('dist', 'program', 'player-main.js');
    const child = this.#child?.connected
      ? this.#child
      : fork(program, { execArgv: SHORT_LIVED_CODE, env: childEnvironment() });
    this.#child = child;
    const watch = setInterval(() => signal.aborted && this.close(), GRACE_MS);
    const answer = await new Promise<PlayerAnswer>((resolve) => {
      const ended = () => resolve({ error: 'the process that plays the question has ended' });
      child
        .once('message', resolve)
        .once('exit', ended)
        .send(request, (error) => error && ended());
    });
    clearInterval(watch);
    child.removeAllListeners('exit');
    if ('error' in answer) throw nothingToShow(answer.error);
    return answer.result;
  }
}
