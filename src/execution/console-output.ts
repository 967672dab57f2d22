import { writeSync } from 'node:fs';

const PAUSE_MS = 5;

/**
 * Writes the output of nodes at once, so that nothing is lost when the process is ended. A reader may be slow or stop
 * early (`labs test --verbose | less`), or the disk may be full, which must not change the result of a test.
 */
export class ConsoleOutput {
  readonly #fd: number;
  readonly #onWait: () => void;
  readonly #never = new Int32Array(new SharedArrayBuffer(4));
  #isRead = true;

  /** @param onWait called now and then while nobody reads. */
  constructor(fd: number, onWait: () => void) {
    this.#fd = fd;
    this.#onWait = onWait;
  }

  write(text: string): void {
    const bytes = Buffer.from(text);
    for (let written = 0; this.#isRead && written < bytes.length; ) written += this.#writeSome(bytes, written);
  }

  #writeSome(bytes: Buffer, from: number): number {
    try {
      return writeSync(this.#fd, bytes, from);
    } catch (error) {
      // The command that started this process has made the pipe non-blocking.
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN') Atomics.wait(this.#never, 0, 0, PAUSE_MS);
      else this.#isRead = false;
      this.#onWait();
      return 0;
    }
  }
}
