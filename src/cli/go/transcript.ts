import type { LabsError } from '../../base/errors.ts';
import type { BinaryEnd } from '../../languages/go/go-test/messages.ts';
import type { Print } from '../../languages/go/wasm/machine/test-reports.ts';

/** The forms of output that `go test` has. */
export type Style = 'plain' | 'verbose' | 'json';

/** Lines of Go's package testing: a test begins or goes on; its result; the first line of a log entry, and a further one. */
const TURN = /^=== (RUN|PAUSE|CONT|NAME) +(\S*)/;
const ATTRIBUTE = /^=== ATTR +(\S+) (\S+) ?(.*)/;
const RESULT = /^( *)--- (PASS|FAIL|SKIP): (\S+) \(([\d.]+)s\)$/;
const LOG = /(?<=^ {4})\S+\.go(?=:\d+: )/;
const INDENT = 4;
/** The summary of one binary. A package has one summary for all its tests. */
const SUMMARY = /^(PASS|FAIL|testing: warning: no tests to run)$/;

/** Only a line of package testing has a meaning. */
type Line = Pick<Print, 'text' | 'isFramework' | 'outputType'>;

function printed(text: string): Line {
  return { text, isFramework: false };
}

/** A line of `go test -json`. It has no time of day, as those of Go's cached results. */
export function jsonLine(Package: string, Action: string, fields: object = {}): string {
  return `${JSON.stringify({ Action, Package, ...fields })}\n`;
}

/** The name of the build of a package's tests in the events of `go test -json`. */
export function buildOf(importPath: string): string {
  return `${importPath} [${importPath}.test]`;
}

/** The events of a build that has failed (`go help buildjson`). */
export function buildEvents(importPath: string, { message, hint }: LabsError): string {
  const ImportPath = buildOf(importPath);
  const lines = [`# ${ImportPath}`, ...message.split('\n'), ...(hint === undefined ? [] : [`hint: ${hint}`])];
  const events = lines.map((line) => ({ ImportPath, Action: 'build-output', Output: `${line}\n` }));
  return [...events, { ImportPath, Action: 'build-fail' }].map((event) => `${JSON.stringify(event)}\n`).join('');
}

/**
 * Turns the output of a test binary into one of the styles. The binary always runs with `-test.v`: other flags would give
 * it other memory, and a seed another run.
 */
export class Transcript {
  readonly #style: Style;
  readonly #importPath: string;
  readonly #name: string;
  readonly #realPath: (file: string) => string | undefined;
  /** The test or subtest whose turn it is. Empty while `init` and `TestMain` run. */
  #test = '';
  #unended = printed('');
  /** By test. Without `-v`, Go shows a log only below a failure. */
  readonly #logs = new Map<string, string[]>();
  #isFinished = false;
  /** The lines from the test's result on. A data race may still change the result. */
  readonly #held: Line[] = [];
  /** In JSON, the events of the results whose subtests may still follow, the outermost one first. */
  readonly #results: string[] = [];

  /**
   * @param test empty for a binary that runs no test.
   * @param realPath gives the path to show for a file in a log, if that is another one.
   */
  constructor(style: Style, importPath: string, test: string, realPath: (file: string) => string | undefined) {
    this.#realPath = realPath;
    this.#style = style;
    this.#importPath = importPath;
    this.#name = test;
  }

  get hasBegun(): boolean {
    return this.#test !== '';
  }

  /** @returns the text to print for more output. */
  add({ text: output, isFramework, outputType }: Line): string {
    let text = isFramework === this.#unended.isFramework ? '' : this.#endLine();
    const lines = (this.#unended.text + output).split('\n');
    this.#unended = { text: lines.pop() ?? '', isFramework };
    // The result of an example quotes its output.
    const ownLines = isFramework ? (this.#name.startsWith('Example') ? 1 : lines.length) : 0;
    for (const [index, each] of lines.entries()) {
      const line = { text: each, isFramework: index < ownLines, ...(outputType && { outputType }) };
      const isResult = line.isFramework && RESULT.exec(each)?.[1] === '';
      // `TestMain` may run the tests twice.
      if (isResult) for (const earlier of this.#held.splice(0)) text += this.#convert(earlier);
      if (isResult || this.#held.length > 0) this.#held.push(line);
      else text += this.#convert(line);
    }
    return text;
  }

  #endLine(): string {
    return this.#unended.text === '' ? '' : this.add({ ...this.#unended, text: '\n' });
  }

  /**
   * @param before lines to put before the result.
   * @returns the rest of the text, when the binary has ended.
   */
  finish(before: readonly string[], { end, races, nowMs }: BinaryEnd): string {
    const text = this.#endLine();
    this.#isFinished = true;
    const [result, ...after] = this.#held;
    const failure =
      result?.text.replace(/PASS|SKIP/, 'FAIL') ?? `--- FAIL: ${this.#name} (${(nowMs / 1_000).toFixed(2)}s)`;
    // If `TestMain` fails after a test that has passed, only the package fails.
    const hasFailed = this.hasBegun && (races.length > 0 || (result === undefined && end !== 0));
    const lines = [
      ...before.map(printed),
      ...(hasFailed ? [{ text: failure, isFramework: true }, ...after] : this.#held),
    ];
    return text + lines.map((line) => this.#convert(line)).join('') + this.#endResults(1);
  }

  /** The last text, with lines that are not the binary's. In JSON, nothing of a test follows its result. */
  close(lines: readonly string[]): string {
    if (this.hasBegun) this.#test = this.#name;
    return lines.map((line) => this.#convert(printed(line))).join('') + this.#endResults(0);
  }

  /** Results follow that of the test. An earlier line with such a text is a part of a log. */
  #resultIn(line: string): RegExpExecArray | null {
    return this.#isFinished ? RESULT.exec(line) : null;
  }

  #endResults(depth: number): string {
    return this.#results.splice(depth).reverse().join('');
  }

  #convert({ text, isFramework, outputType }: Line): string {
    const own = isFramework ? text.replace(LOG, (file) => this.#realPath(file) ?? file) : '';
    const line = own || text;
    if (SUMMARY.test(own)) return '';
    const [turn, step = '', next] = TURN.exec(own) ?? [];
    const [result, indent = '', verdict = '', ended = '', seconds] = this.#resultIn(own) ?? [];
    const [attribute, owner, Key, Value] = ATTRIBUTE.exec(own) ?? [];
    this.#test = next || ended || owner || this.#test;
    if (this.#style === 'verbose') return `${line}\n`;
    if (this.#style === 'json') {
      const event = (action: string, fields = {}) =>
        jsonLine(this.#importPath, action.toLowerCase(), { ...(this.#test !== '' && { Test: this.#test }), ...fields });
      const OutputType = (turn ?? result ?? attribute) === undefined ? outputType : 'frame';
      const output = event('output', { Output: `${line.slice(indent.length)}\n`, OutputType });
      if (attribute !== undefined) return event('attr', { Key, Value }) + output;
      if (step === 'NAME') return '';
      if (turn !== undefined) return step === 'PAUSE' ? output + event(step) : event(step) + output;
      if (result === undefined) return output;
      // With `-v`, the result of a test comes before those of its subtests. In JSON it follows them.
      const earlier = this.#endResults(indent.length / INDENT);
      this.#results.push(output + event(verdict, { Elapsed: Number(seconds) }));
      return earlier;
    }
    const isInLog = result === undefined && own.startsWith(' ');
    const log = this.#logs.get(this.#test) ?? [];
    this.#logs.set(this.#test, log);
    if (isInLog) log.push(line);
    if (verdict === 'FAIL') return [line, ...log.map((entry) => indent + entry), ''].join('\n');
    return turn !== undefined || result !== undefined || attribute !== undefined || isInLog ? '' : `${line}\n`;
  }
}
