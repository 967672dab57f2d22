import { fstatSync, readlinkSync, writeFileSync } from 'node:fs';
import { EXIT, LabsError } from '../base/errors.ts';
import { machineTrouble } from '../base/machine-trouble.ts';
import { orElse } from '../base/or-else.ts';
import { BeyondLimit } from '../base/read-input.ts';
import { ERROR_MAX, shownLine, shownText } from '../base/shown-text.ts';
import { showPlace } from '../runner/submission/stack-map.ts';

const PATH_CHARS_MAX = 4_096;

/** Codes of the system's errors that the user can mend, whatever the file is. */
const REFUSALS: Readonly<Record<string, string>> = { EROFS: 'the disk is read-only', EACCES: 'permission denied' };

/** Prints an error and its hint, and returns the exit code. Texts are cleaned, because messages quote submissions. */
export function printError(error: unknown): number {
  const told = machineTrouble(error) ?? mistakeOf(error);
  if (told === undefined) {
    console.error(`labs itself is at fault: ${error instanceof Error ? error.stack : String(error)}`);
    return EXIT.harness;
  }
  // Editors look for a line that begins with a place. A compiler's messages have such lines already.
  const [first] = told.places;
  const place =
    first === undefined || first.text !== undefined ? '' : `${shownLine(showPlace(first), PATH_CHARS_MAX)}: `;
  console.error(`${place}error: ${shownText(told.message, ERROR_MAX)}`);
  if (told.hint !== undefined) console.error(`hint:  ${told.hint}`);
  return told.exitCode;
}

function mistakeOf(error: unknown): LabsError | undefined {
  if (error instanceof LabsError) return error.cause instanceof BeyondLimit ? error.cause : error;
  const { code = '', path, syscall } = (error ?? {}) as NodeJS.ErrnoException;
  if (syscall === 'uv_cwd')
    return new LabsError('no-folder', 'the current folder no longer exists', { hint: 'change to another folder' });
  if (REFUSALS[code] === undefined || path === undefined) return undefined;
  return new LabsError('bad-output', `cannot use ${path}: ${REFUSALS[code]}`, {
    hint: 'fix the problem with the disk or folder, and repeat the command',
  });
}

/** Prints the errors that no command can catch. Node would end with exit code 1, which means that a test has failed. */
export function printUncaughtErrors(): void {
  process.on('uncaughtException', (error) => process.exit(printError(error)));
  watchOutput(process.stdout, 'standard output');
  watchOutput(process.stderr, 'standard error');
}

/** The command goes on when its output fails, because files may still have to be written. */
function watchOutput(stream: NodeJS.WriteStream & { fd: number }, name: string): void {
  // Node drops the rest of a text without an error if the disk takes only its beginning.
  if (fstatSync(stream.fd).isFile()) {
    stream._write = (bytes: Buffer, _encoding, done) => {
      try {
        writeFileSync(stream.fd, bytes);
        done();
      } catch (error) {
        done(error as Error);
      }
    };
  }
  let hasFailed = false;
  stream.on('error', (error: NodeJS.ErrnoException) => {
    // A reader may stop early: `labs list | head`.
    if (hasFailed || error.code === 'EPIPE') return;
    hasFailed = true;
    const path = orElse(() => readlinkSync(`/proc/self/fd/${stream.fd}`), undefined);
    const trouble = machineTrouble(Object.assign(error, { path }));
    const reason = trouble?.message ?? `it is closed, or cannot be written (${error.code})`;
    const hint = `${trouble === undefined ? '' : 'free some space, or '}send ${name} elsewhere`;
    printError(new LabsError('bad-output', `${name} is incomplete: ${reason}`, { hint }));
    process.on('exit', () => {
      process.exitCode = EXIT.usage;
    });
  });
}
