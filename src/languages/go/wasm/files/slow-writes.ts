import { attempt, FileError, type Inode } from './inodes.ts';
import type { ProcessFiles } from './process-files.ts';

/** A write in progress. */
export interface SlowWrite {
  files: ProcessFiles;
  fd: number;
  inode: Inode;
  bytes: Uint8Array;
  /** Undefined: at the descriptor's offset. */
  at: number | undefined;
  appends: boolean;
  startMs: number;
  endMs: number;
  written: number;
  failure?: FileError;
}

/** Writes whose bytes reach their files at a steady pace. A reader sees those that have arrived. */
export class SlowWrites {
  /** A process has one at a time. */
  readonly #writes = new Map<ProcessFiles, SlowWrite>();

  begin(write: SlowWrite): void {
    for (const other of this.#writes.values()) {
      // Linux never puts what is appended into the middle of another write.
      const isFirst = other.inode === write.inode && (other.appends || write.appends);
      if (isFirst || other.files === write.files) this.finish(other);
    }
    this.#writes.set(write.files, write);
  }

  /** Has to come before any use of the files. */
  advanceTo(nowMs: number): void {
    for (const write of this.#writes.values()) this.#advance(write, nowMs);
  }

  finish(write: SlowWrite): void {
    if (this.#writes.get(write.files) === write) this.#advance(write, write.endMs);
  }

  /** The rest of a process's write never arrives. */
  cutOff(files: ProcessFiles): void {
    this.#writes.delete(files);
  }

  #advance(write: SlowWrite, nowMs: number): void {
    const { files, fd, bytes, at, startMs, endMs, written } = write;
    if (nowMs >= endMs) this.#writes.delete(files);
    write.written = nowMs >= endMs ? bytes.length : Math.floor((bytes.length * (nowMs - startMs)) / (endMs - startMs));
    const arrived = bytes.subarray(written, write.written);
    const outcome = attempt(() => files.write(fd, arrived, at === undefined ? at : at + written));
    if (!(outcome instanceof FileError)) return;
    write.failure = outcome;
    this.#writes.delete(files);
  }
}
