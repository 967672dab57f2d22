import { type BundleError, INLINED } from '../../../harness/nodes/bundle-error.ts';
import { isOurPanic } from './is-our-panic.ts';

/** Of a crash that fills pages, so many lines are looked at. */
const LINES_MAX = 2_000;
/** Goroutines shown of a program whose goroutines all wait. */
const GOROUTINES_MAX = 6;

/** Packages of ours that stand in for the course's, and Go's own: nobody needs to see them in a stack. */
const OURS = /(^|\/)(labsnode|labsmain|labsfiles|labsnet|labssockets|labsexec|labscanary|labrpc|labgob)\//;
/** `-trimpath` leaves import path and file name: Go's own packages have no dot in the first part, and are known. */
const GO_ITSELF =
  /^(runtime|reflect|encoding|sync|time|syscall|internal|fmt|log|os|io|bytes|strings|sort|math|errors|container)\//;

const PANIC = /^(panic|fatal error): /;

/** Has Go's runtime ended a program that printed this? Programs print there too, with `println`. */
export function isPanic(output: string): boolean {
  return output.split('\n', LINES_MAX).some((line) => PANIC.test(line));
}

/**
 * Makes an error from the last output of Go's runtime, with the places in the student's files.
 *
 * @param reason the message if the output has none.
 */
export function describePanic(output: string, reason: string): BundleError & { isOurs?: true } {
  const lines = output.split('\n', LINES_MAX);
  const first = lines.find((line) => PANIC.test(line));
  // The server that does not know a method is not the one that has called it.
  const [, method] = /^panic: labrpc: Call\("([\w.]+)"/.exec(first ?? '') ?? [];
  const field = /(?<=^panic: labgob: .*)field \w+ of \w+\.\w+/.exec(first ?? '') ?? [];
  return {
    message: first ?? reason,
    stack: method === undefined ? [...field, ...panicFrames(lines, first)].join('\n') : `call of ${method}`,
    ...(first !== undefined && isOurPanic(lines.slice(lines.indexOf(first))) && { isOurs: true }),
  };
}

/**
 * An index that is out of range in an accessor was chosen by its caller, so that frame comes first. Go prints `(...)` for the
 * arguments of a function that was small enough to be inlined.
 */
function panicFrames(lines: readonly string[], message = ''): string[] {
  const frames = studentFrames(lines);
  const calls = lines.filter(
    (line, index) => studentFrames([line, lines[index + 1] ?? '']).length > 0 && !line.startsWith('\t'),
  );
  const position = calls.findIndex((call) => !call.endsWith('(...)'));
  const caller = frames[position];
  if (caller === undefined || !message.includes('out of range') || calls[position]?.startsWith('created by'))
    return frames;
  const accessors = frames.slice(0, position).map((frame) => frame.replace(/ \((?=[^ ]*$)/, `${INLINED} (`));
  return [caller, ...accessors.reverse(), ...frames.slice(position + 1)];
}

/** The same for a program that cannot go on: what its goroutines wait for. */
export function describeStacks(stacks: string): BundleError {
  const waiting = stacks
    .split('\n\n')
    .map((text) => text.split('\n', LINES_MAX))
    .map((lines) => ({ head: lines[0] ?? '', frames: studentFrames(lines) }))
    .filter(({ frames }) => frames.length > 0 && !isOurQuestion(frames));
  // Who waits for a lock is shown first: one of them may hold it already.
  waiting.sort((a, b) => Number(isForLock(b.head)) - Number(isForLock(a.head)));
  const shown = waiting.slice(0, GOROUTINES_MAX);
  return {
    message: 'all goroutines are asleep: a lock is held forever by a goroutine that is itself blocked',
    stack: shown.flatMap(({ head, frames }) => [head.replace(/^(goroutine \d+ \[.*\]).*/, '$1'), ...frames]).join('\n'),
  };
}

/** The places in the student's files of a stack as Go's runtime prints it. */
export function studentStack(stack: string): string {
  return studentFrames(stack.split('\n')).join('\n');
}

/** The harness asks for term and role after every step. */
export function isOurQuestion(frames: readonly string[]): boolean {
  const [frame = '', ...others] = frames;
  return others.length === 0 && /\.GetState \(/.test(frame);
}

/** Does any goroutine wait for a lock? */
export function waitsForLock(stacks: string): boolean {
  return stacks.split('\n\n').some((text) => {
    const [head = ''] = text.split('\n', 1);
    return isForLock(head);
  });
}

function isForLock(head: string): boolean {
  return /Mutex|semacquire/i.test(head);
}

/** A frame has two lines: the function with its arguments, and the place. */
function studentFrames(lines: readonly string[]): string[] {
  return lines.flatMap((line, index) => {
    const [, file = '', place = ''] = /^\t((?:[^:\s]+\/)?[^:\s]+\.go)(:\d+)/.exec(line) ?? [];
    if (file === '' || OURS.test(file) || GO_ITSELF.test(file)) return [];
    const name = (lines[index - 1] ?? '')
      .replace(/^created by (.*?)(?: in goroutine \d+)?$/, 'started by $1')
      .replace(/\([^()]*\)$/, '')
      // Of an import path only the package's name.
      .replace(/(^|\s)\S*\//, '$1');
    return [`    ${name.startsWith('started by ') ? '' : 'at '}${name} (${file}${place})`];
  });
}
