/** The limits of the WebAssembly machine that Linux does not have. A test that meets one and fails has no verdict. */

import { STACK_OVERFLOW } from '../describe-end.ts';
import type { ReadReal } from '../files/file-system.ts';

/** Linux buffers at most this much before a write blocks. Here, no write ever blocks. */
export const SOCKET_BUFFER_BYTES = 4 * 2 ** 20;

/** The panic of `src/languages/go/guest/node/tick.go`. */
const TOO_MANY_GOROUTINES = 'a loop without a pause has started more than';

/** Go's library also looks for other files of `/etc`, but does as well without them. */
const OF_LINUX = /^\/(dev|proc|sys)\/|^\/etc\/(mime\.types|passwd|group)$/;

/** The limit that has ended a process, if any. @param crash the output of Go's runtime, from the beginning of the crash. */
export function limitBehindCrash(crash: string): string | undefined {
  if (crash.startsWith(`fatal error: ${STACK_OVERFLOW}`)) return 'a very deep stack';
  return crash.startsWith(`panic: ${TOO_MANY_GOROUTINES}`) ? 'more than 50,000 goroutines' : undefined;
}

/** The limit because of which a path leads nowhere, if any. */
export function limitBehindPath(path: string, modulePath: string | undefined): string | undefined {
  if (OF_LINUX.test(path)) return path;
  // Builds for WebAssembly name a source file by its import path.
  return modulePath !== undefined && path.startsWith(`${modulePath}/`) ? 'a path from runtime.Caller' : undefined;
}

export function modulePathIn(folder: string, readReal: ReadReal): string | undefined {
  const file = readReal(`${folder}/go.mod`);
  if (!(file instanceof Uint8Array)) return undefined;
  return /^module\s+"?([^\s"]+)/m.exec(Buffer.from(file).toString())?.[1];
}
