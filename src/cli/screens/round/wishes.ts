import chalk from 'chalk';
import { known } from '../../../base/assert.ts';
import { Conditions } from '../../../base/conditions.ts';

/** The reason why a round or a wait ends. */
export type Wish = 'again' | 'all' | 'failed' | 'explain' | 'show find' | 'quit';

/** In raw mode Ctrl-C and Ctrl-D arrive as characters. */
const CTRL_C = '\u0003';
const KEYS: Readonly<Record<string, Wish>> = {
  '\r': 'again',
  a: 'all',
  e: 'explain',
  f: 'failed',
  q: 'quit',
  [CTRL_C]: 'quit',
  '\u0004': 'quit',
};

function hasKeyboard(): boolean {
  return process.stdin.isTTY && process.stdout.isTTY;
}

/** The text below each report, which has to leave room for it. */
export function waitingLine(): string {
  return `\nwaiting for a change; ${hasKeyboard() ? 'e explains, f runs the failed tests, a runs all, q ends' : 'Ctrl-C ends'}`;
}

/** Reads the keys of `--watch`, during a round and between rounds. */
export class Wishes {
  readonly #keyboard = hasKeyboard() ? process.stdin : undefined;
  readonly #changes = new Conditions();
  #wish: Wish | undefined;
  #round: AbortController | undefined;
  #isWaiting = false;

  readonly #onKey = (typed: Buffer): void => {
    const key = typed.toString().slice(-1);
    const wish = KEYS[key];
    if (key === CTRL_C && !this.#isWaiting) {
      // As a terminal would, interrupt the whole process group, with its compilers.
      this.close();
      process.kill(0, 'SIGINT');
    } else if (wish !== undefined) this.make(wish);
  };

  constructor() {
    this.#keyboard?.setRawMode(true).on('data', this.#onKey).resume();
  }

  /** Returns the signal with which the next wish interrupts this round. */
  beginRound(): AbortSignal {
    this.#round = new AbortController();
    return this.#round.signal;
  }

  get hasWish(): boolean {
    return this.#wish !== undefined;
  }

  /** A save does not replace the wish of a key. */
  make(wish: Wish): void {
    if (wish !== 'again' || this.#wish === undefined) this.#wish = wish;
    this.#round?.abort({ wantsReport: wish === 'explain' || wish === 'quit' });
    this.#changes.signal();
  }

  /** @param last the wish that has just been fulfilled. */
  async next(last: Wish): Promise<Wish> {
    const quit = () => this.make('quit');
    process.once('SIGINT', quit);
    this.#isWaiting = true;
    // An explanation fills the window, except for the row of the shell's prompt. So the line takes the prompt's place.
    const isPrompt = last === 'explain' && this.#wish === undefined;
    if (isPrompt) process.stdout.write(chalk.dim(waitingLine().trim()));
    else if (this.#wish === undefined) console.log(chalk.dim(waitingLine()));
    await this.#changes.until(() => this.#wish !== undefined);
    if (isPrompt) console.log();
    this.#isWaiting = false;
    process.off('SIGINT', quit);
    const wish = known(this.#wish, 'wish');
    this.#wish = undefined;
    return wish;
  }

  close(): void {
    this.#round?.abort({ wantsReport: false });
    this.#keyboard?.setRawMode(false).off('data', this.#onKey).pause();
  }
}
