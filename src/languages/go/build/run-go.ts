import { execFile } from 'node:child_process';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { unsupportedGo } from '../release/versions.ts';
import { exhaustedMachine } from './build-error.ts';
import { FEW_THREADS, type Toolchain } from './toolchain.ts';

const LINES_MAX = 6;

/**
 * Runs the `go` command on code of ours or of Go itself.
 *
 * @throws LabsError that blames the toolchain or the machine, and no submission.
 */
export async function runGo(
  toolchain: Toolchain,
  args: readonly string[],
  { cwd, env = {}, onLine }: { cwd: string; env?: Readonly<Record<string, string>>; onLine?: () => void },
): Promise<void> {
  try {
    const environment = { ...toolchain.environment, ...FEW_THREADS, ...env };
    const running = promisify(execFile)('go', args, { cwd, env: environment, encoding: 'utf8' });
    for (const input of [running.child.stdout, running.child.stderr])
      if (input && onLine) createInterface({ input }).on('line', onLine);
    await running;
  } catch (error) {
    const { stderr, message } = error as Error & { stderr?: string };
    // With -v, Go also names the packages that compile.
    const lines = (stderr || message)
      .replaceAll(/^[\w./]+\n/gm, '')
      .trim()
      .split('\n')
      .slice(0, LINES_MAX);
    throw exhaustedMachine(stderr ?? '') ?? unsupportedGo(toolchain, [`\`go ${args[0]}\` fails:`, ...lines].join('\n'));
  }
}
