import type { Rule } from '../../contract/contract.ts';
import { oneReducePerKey } from '../../contract/mapreduce.ts';
import type { SharedFolder } from '../../harness/storage/file-operation.ts';
import type { Evidence } from '../../testkit/lab-test/evidence.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';

/**
 * The names that solutions give their output, and that the course's tester accepts. Some number reduce tasks on from the
 * map tasks, or below zero, and some call their output a text.
 */
const OUTPUT_NAME = /^mr-out-(0|-?[1-9]\d*)(\.txt)?$/;

export function isOutputName(name: string): boolean {
  return OUTPUT_NAME.test(name);
}

/** A wrong name, such as `mr-out0`, that still leaves no doubt about what the file is. */
function isNumberedOutput(name: string): boolean {
  return /^mr-out[-_.]*\d+(\.\w+)?$/.test(name) && !name.endsWith('.tmp');
}

/** A job's output, as the Go script reads it: `sort mr-out* | grep .` */
export class JobOutput {
  readonly #files: SharedFolder;
  /** The last text that was judged, so that a poll of an unchanged output costs little. */
  #judged: { text?: string; isComplete: boolean } = { isComplete: false };
  /** The sorted lines of a sequential run. */
  readonly expected: readonly string[];
  readonly #witness: (key: string) => readonly Evidence[];

  /** @param witness tells who made the output of a key. */
  constructor(
    files: SharedFolder,
    expected: readonly string[],
    witness: (key: string) => readonly Evidence[] = () => [],
  ) {
    this.#witness = witness;
    this.#files = files;
    this.expected = expected;
  }

  /** The output files, unfinished ones included: name → non-empty lines, sorted. */
  read(): Map<string, string[]> {
    return new Map(this.#names.map((name) => [name, sortedLinesOf(this.#files.read(name) ?? '')]));
  }

  /** Is it what a sequential run writes, at this moment? */
  get isComplete(): boolean {
    const text = this.#names.map((name) => this.#files.read(name)).join('\n');
    if (text !== this.#judged.text) {
      const lines = sortedLinesOf(text);
      const isComplete = lines.length === this.expected.length && lines.every((line, i) => line === this.expected[i]);
      this.#judged = { text, isComplete };
    }
    return this.#judged.isComplete;
  }

  /**
   * @param when a clause for the message: `when the coordinator exited`.
   * @param property the property that does not hold if the output is not that of a sequential run.
   * @throws PropertyViolated unless the output is complete and right.
   */
  expectRight(when: string, property: Rule): void {
    if (this.isComplete) return;
    this.#expectKeysApart(when);
    const { missing, extra } = this.#difference();
    const key = keyOf(missing[0] ?? extra[0] ?? '');
    throw new PropertyViolated(property, {
      message: `${when}, the job’s output files had missing or wrong lines`,
      expected: `the ${this.expected.length} lines that a sequential run writes`,
      actual: [describe(missing, 'missing', key), describe(extra, 'wrong', key)]
        .filter((text) => text !== '')
        .join('; '),
      subject: key,
      evidence: this.#witness(key),
    });
  }

  /** Wrong names break a rule of their own, so the content of such files is judged if there is no other output. */
  get #names(): string[] {
    const names = this.#files.names();
    return names.filter(names.some(isOutputName) ? isOutputName : isNumberedOutput);
  }

  #expectKeysApart(when: string): void {
    const seen = new Map<string, string>();
    for (const [name, lines] of this.read()) {
      for (const line of lines) {
        const key = keyOf(line);
        const other = seen.get(key);
        if (other !== undefined) {
          const count = lines.filter((each) => keyOf(each) === key).length;
          throw new PropertyViolated(oneReducePerKey, {
            message: `the key '${key}' was in the output twice ${when}`,
            expected: `one line for '${key}' in one of the output files`,
            actual:
              other === name
                ? `${count === 2 ? 'two' : count} lines in ${name}`
                : `a line in ${other} and another in ${name}`,
            subject: key,
            evidence: this.#witness(key),
          });
        }
        seen.set(key, name);
      }
    }
  }

  #difference(): { missing: string[]; extra: string[] } {
    const found = new Set([...this.read().values()].flat());
    const missing = this.expected.filter((line) => !found.has(line));
    const wanted = new Set(this.expected);
    return { missing, extra: [...found].filter((line) => !wanted.has(line)) };
  }
}

function keyOf(line: string): string {
  return line.slice(0, line.indexOf(' '));
}

const SHOWN_CHARS = 60;

/** The example is the line of the key, so that a missing line stands beside the wrong one that has taken its place. */
function describe(lines: readonly string[], what: string, key: string): string {
  const example = lines.find((line) => line.split(/\s/, 1)[0] === key) ?? lines[0];
  if (example === undefined) return '';
  const shown = `'${example.slice(0, SHOWN_CHARS)}'`;
  return lines.length === 1 ? `1 line is ${what}: ${shown}` : `${lines.length} lines are ${what}: ${shown}, …`;
}

/** The lines of an output, without the empty ones. */
export function sortedLinesOf(text: string): string[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .sort();
}
