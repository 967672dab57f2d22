import { type ExecFileException, execFile } from 'node:child_process';

interface GoOutput {
  stdout: string;
  stderr: string;
  /** Null if the command has succeeded. Its code is a name if Go has not started, and else the exit code. */
  error: ExecFileException | null;
}

/** Runs the `go` command to its end, and returns all that it has printed. */
export function callGo(
  args: readonly string[],
  options: { cwd: string; env: NodeJS.ProcessEnv; timeout?: number },
): Promise<GoOutput> {
  return new Promise((resolve) => {
    const settings = { ...options, maxBuffer: Number.POSITIVE_INFINITY };
    execFile('go', args, settings, (error, stdout, stderr) => resolve({ stdout, stderr, error }));
  });
}
