import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** @param program a path in this package. */
export function startProgram(
  program: string,
  args: readonly string[],
  { cwd, hasChannel = false }: { cwd: string | undefined; hasChannel?: boolean },
): { child: ChildProcessWithoutNullStreams; stop(): void } {
  const child = spawn(process.execPath, [fileURLToPath(new URL(`../../${program}`, import.meta.url)), ...args], {
    cwd,
    // The program ends when its input closes, which also happens if this process is killed.
    env: { ...process.env, LABS_ENDS_WITH_INPUT: '1' },
    stdio: hasChannel ? ['pipe', 'pipe', 'pipe', 'ipc'] : 'pipe',
  }) as ChildProcessWithoutNullStreams;
  return { child, stop: () => void child.stdin.destroy() };
}
