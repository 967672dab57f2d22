/** Go's own default is the number of processors. Goroutines take turns here, so more of them cost nothing. */
const USUAL_PARALLEL = 64;
/** The machine ends a test at its timeout. Go's own alarm comes later, and serves only `t.Deadline`. */
const ALARM_LATER_MS = 1_000;

/** The course's tester would announce a picture of the history, in a file that is not kept here. */
export const TESTER_SETTINGS = { VIS_ENABLE: 'never' } as const;

/** The arguments that every run of a test binary has. */
export function testArguments(pattern: string, timeoutMs: number, parallel: number = USUAL_PARALLEL): string[] {
  return [
    '-test.v',
    '-test.paniconexit0',
    `-test.run=${pattern}`,
    `-test.timeout=${timeoutMs && timeoutMs + ALARM_LATER_MS}ms`,
    `-test.parallel=${parallel}`,
  ];
}

/** The value of `-test.run` for exactly these tests and subtests. */
export function patternOf(names: readonly string[]): string {
  const exactly = (level: string) => `^${level.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')}$`;
  return names.map((name) => name.split('/').map(exactly).join('/')).join('|');
}
