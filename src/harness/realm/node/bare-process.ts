/** The libraries get this in place of the global `process`, which a program may replace. */
export const process = {
  env: {},
  cwd: (): string => '/',
  nextTick: (task: (...args: unknown[]) => void, ...args: unknown[]): void => queueMicrotask(() => task(...args)),
};
