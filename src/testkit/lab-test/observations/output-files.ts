// The files and the lines of a MapReduce job's output.

/**
 * The names that solutions give their output, and that the course's tester accepts. Some number reduce tasks on from the
 * map tasks, or below zero, and some call their output a text.
 */
const OUTPUT_NAME = /^mr-out-(0|-?[1-9]\d*)(\.txt)?$/;

/** The files that the course's testers read: its script, and its tests in Go. */
export const TESTERS_FILES = { 'mr-out*': /^mr-out/, 'mr-out-0 to mr-out-9': /^mr-out-\d$/ };

export function isOutputName(name: string): boolean {
  return OUTPUT_NAME.test(name);
}

export function isUsualOutputName(name: string): boolean {
  return TESTERS_FILES['mr-out-0 to mr-out-9'].test(name);
}

/** A wrong name, such as `mr-out0`, that still leaves no doubt about what the file is. */
function isNumberedOutput(name: string): boolean {
  return /^mr-out[-_.]*\d+(\.\w+)?$/.test(name) && !name.endsWith('.tmp');
}

/**
 * Tells a job's output from the other files, by who wrote each file and how it got its name. The name alone does not tell:
 * `os.CreateTemp(".", "mr-out-1")` makes `mr-out-1100100031`.
 *
 * A file is no output if a map task wrote it, or if the job publishes its output with more renames than this file has had.
 * Only the ten names that every tester reads are output, whatever their history.
 */
export class Publications<Node> {
  /** The workers whose last call was one of the map function. */
  readonly #mappers = new Set<Node>();
  readonly #intermediate = new Set<string>();
  /** Name → the number of renames and links that brought the first file there. A worker and the coordinator may each make one. */
  readonly #renames = new Map<string, number>();
  #renamesOfOutput = 0;

  noteCall(node: Node, topic: string): void {
    if (topic === 'map-begin') this.#mappers.add(node);
    if (topic === 'reduce-begin') this.#mappers.delete(node);
  }

  noteOperation(node: Node, operation: string, name: string, newName: string): void {
    if (operation === 'write') this.#setIntermediate(name, this.#mappers.has(node));
    if ((operation !== 'rename' && operation !== 'link') || name === newName) return;
    this.#setIntermediate(newName, this.#intermediate.has(name));
    const renames = this.#renames.get(newName) ?? (this.#renames.get(name) ?? 0) + 1;
    this.#renames.set(newName, renames);
    if (this.isOutput(newName)) this.#renamesOfOutput = Math.max(this.#renamesOfOutput, renames);
  }

  isOutput(name: string): boolean {
    return isOutputName(name) && this.#isPublished(name);
  }

  /** Wrong names break a rule of their own, so the content of such files is judged if there is no other output. */
  outputsAmong(names: readonly string[]): string[] {
    const published = names.filter((name) => this.#isPublished(name));
    return published.filter(published.some(isOutputName) ? isOutputName : isNumberedOutput);
  }

  #isPublished(name: string): boolean {
    if (isUsualOutputName(name)) return true;
    return !this.#intermediate.has(name) && (this.#renames.get(name) ?? 0) >= this.#renamesOfOutput;
  }

  #setIntermediate(name: string, isIntermediate: boolean): void {
    if (isIntermediate) this.#intermediate.add(name);
    else this.#intermediate.delete(name);
  }
}

/** The lines of an output, without the empty ones. */
export function sortedLinesOf(text: string): string[] {
  return text
    .split('\n')
    .filter((line) => line !== '')
    .sort();
}

export function keyOf(line: string): string {
  return line.slice(0, line.indexOf(' '));
}
