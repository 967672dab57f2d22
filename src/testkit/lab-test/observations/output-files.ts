// The names and the lines of a MapReduce job's output.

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

/** A wrong name, such as `mr-out0`, that still leaves no doubt about what the file is. */
function isNumberedOutput(name: string): boolean {
  return /^mr-out[-_.]*\d+(\.\w+)?$/.test(name) && !name.endsWith('.tmp');
}

/** Wrong names break a rule of their own, so the content of such files is judged if there is no other output. */
export function outputsAmong(names: readonly string[]): string[] {
  return names.filter(names.some(isOutputName) ? isOutputName : isNumberedOutput);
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
