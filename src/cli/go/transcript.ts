/** The forms of output that `go test` has. */
export type Style = 'plain' | 'verbose' | 'json';

/** Lines of Go's package testing: a test begins or goes on; its result; the first line of a log entry, and a further one. */
const TURN = /^=== (RUN|PAUSE|CONT|NAME) +(\S*)/;
const RESULT = /^( *)--- (PASS|FAIL|SKIP): (\S+) \(([\d.]+)s\)$/;
/** A result follows at once on printed text that has no end of line. */
const BEFORE_RESULT = /(?<=\S)(?=--- (?:PASS|FAIL|SKIP): \S+ \([\d.]+s\)$)/;
const LOG = /^ {4}\S+\.go:\d+: /;
const LOG_GOES_ON = /^ {8}/;
/** The summary of one binary. A package has one summary for all its tests. */
const SUMMARY = /^(PASS|FAIL|testing: warning: no tests to run)$/;

/** A line of `go test -json`. It has no time of day, as those of Go's cached results. */
export function jsonLine(Package: string, Action: string, fields: object = {}): string {
  return `${JSON.stringify({ Action, Package, ...fields })}\n`;
}

/**
 * Turns the output of a test binary into one of the styles. The binary always runs with `-test.v`: other flags would give
 * it other memory, and a seed another run.
 */
export class Transcript {
  readonly #style: Style;
  readonly #importPath: string;
  readonly #name: string;
  /** The test or subtest whose turn it is. */
  #test: string;
  #unended = '';
  /** By test. Without `-v`, Go shows a log only below a failure. */
  readonly #logs = new Map<string, string[]>();
  #isInLog = false;
  /** The lines from the test's result on. A data race may still change the result. */
  readonly #held: string[] = [];

  constructor(style: Style, importPath: string, test: string) {
    this.#style = style;
    this.#importPath = importPath;
    this.#name = test;
    this.#test = test;
  }

  /** @returns the text to print for more output. */
  add(output: string): string {
    const lines = (this.#unended + output).split('\n');
    this.#unended = lines.pop() ?? '';
    let text = '';
    for (const line of lines.flatMap((each) => each.split(BEFORE_RESULT))) {
      if (this.#held.length > 0 || RESULT.exec(line)?.[3] === this.#name) this.#held.push(line);
      else text += this.#convert(line);
    }
    return text;
  }

  /**
   * @param before lines to put before the result.
   * @returns the rest of the text, when the binary has ended.
   */
  finish(before: readonly string[], isFailure: boolean, nowMs: number): string {
    const text = this.#unended === '' ? '' : this.add('\n');
    const [result, ...after] = this.#held;
    const failure = result?.replace(/PASS|SKIP/, 'FAIL') ?? `--- FAIL: ${this.#name} (${(nowMs / 1_000).toFixed(2)}s)`;
    return text + this.convert([...before, ...(isFailure ? [failure, ...after] : this.#held)]);
  }

  /** The text for lines that are not the binary's. */
  convert(lines: readonly string[]): string {
    return lines.map((line) => this.#convert(line)).join('');
  }

  #convert(line: string): string {
    if (SUMMARY.test(line)) return '';
    const [turn, step = '', next] = TURN.exec(line) ?? [];
    const [result, indent = '', verdict = '', ended = '', seconds] = RESULT.exec(line) ?? [];
    this.#test = next || ended || this.#test;
    if (this.#style === 'verbose') return `${line}\n`;
    if (this.#style === 'json') {
      const event = (action: string, fields = {}) =>
        jsonLine(this.#importPath, action.toLowerCase(), { Test: this.#test, ...fields });
      const output = event('output', { Output: `${line}\n` });
      if (turn !== undefined) return step === 'NAME' ? '' : event(step) + output;
      return result === undefined ? output : output + event(verdict, { Elapsed: Number(seconds) });
    }
    this.#isInLog = LOG.test(line) || (this.#isInLog && result === undefined && LOG_GOES_ON.test(line));
    const log = this.#logs.get(this.#test) ?? [];
    this.#logs.set(this.#test, log);
    if (this.#isInLog) log.push(line);
    if (verdict === 'FAIL') return [line, ...log.map((entry) => indent + entry), ''].join('\n');
    return turn !== undefined || result !== undefined || this.#isInLog ? '' : `${line}\n`;
  }
}
