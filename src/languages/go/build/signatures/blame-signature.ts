import { relative, sep } from 'node:path';
import { remark } from '../../../../testkit/lab-test/remarks.ts';
import type { RunFailure } from '../../../../testkit/lab-test/test-run.ts';
import { thrownIn } from '../../../../testkit/lab-test/test-run.ts';
import { calledRpc } from '../go-stack-map.ts';
import { type Declaration, readDeclarations } from './declarations.ts';
import { type Difference, differencesIn, isNamedIn } from './differences.ts';
import type { CalledPackage } from './tester-calls.ts';

/** A declaration that its caller cannot use. */
interface Misfit {
  /** `Coordinator.Done` */
  name: string;
  expected: string;
  found: Declaration | undefined;
  /** The words that follow the name. */
  fault: string;
  hint: string;
}

const CHANGE_BACK =
  'the tester calls the functions of the handout: change the signature back, and put your own into another function';

/** A lab's program, as far as its declarations matter. */
export interface Declared {
  root: string;
  packages: readonly CalledPackage[];
  /** True if its RPCs are those of `net/rpc`, whose handlers return an error. Those of `labrpc` return nothing. */
  usesNetRpc: boolean;
}

/** The declarations of a program that may be the cause of a failure. */
export interface Suspects extends Declared {
  differences: readonly Difference[];
  handlers: readonly Misfit[];
}

export function findSuspects(program: Declared): Suspects {
  return { ...program, differences: differencesIn(program.packages), handlers: handlers(program) };
}

/**
 * The failure of a run, with the declaration that has caused it. The tester calls some functions through reflection, so
 * the compiler accepts any signature for them. Returns undefined if no declaration is involved.
 *
 * @param hasOwnFrames true if the failure's stack has a place in the student's files.
 */
export function blameSignature(program: Suspects, failure: RunFailure, hasOwnFrames: boolean): RunFailure | undefined {
  const { differences } = program;
  const { stack } = failure;
  const thrown = thrownIn(failure);
  const rpc = calledRpc(stack);
  const isCause = (difference: Difference) =>
    isNamedIn(thrown ?? '', difference) || (difference.part === 'results' && difference.expected.receiver === '');
  const called = rpc !== undefined || hasOwnFrames ? [] : differences.filter(isCause).map(ofTester);
  const [cause] = thrown === undefined ? [] : [...called, ...program.handlers.filter(({ name }) => name === rpc)];
  if (cause !== undefined) {
    const { name, fault, expected, found, hint } = cause;
    const places = [...frameOf(program, cause), ...(rpc === undefined ? [] : [stack])];
    const actual = found?.text ?? 'there is no such declaration';
    // The panic was raised in our code, and advice on it would mislead.
    const { thrown: _, ...rest } = { ...failure, thrown };
    return {
      ...rest,
      observed: 'wrong-signature',
      message: `${name} ${fault}`,
      expected,
      actual,
      hint,
      stack: places.join('\n'),
    };
  }
  // These end no run at once: a call fails, or a function gets a zero value.
  const suspects = [
    ...differences.filter(({ part, expected }) => part === 'parameters' && expected.receiver === '').map(ofTester),
    ...(program.usesNetRpc ? program.handlers : []),
  ];
  const remarks = suspects.slice(0, 1).map((misfit) => {
    const stack = frameOf(program, misfit).join('\n');
    return remark({ kind: 'suspect-signature', ...misfit, found: misfit.found?.text ?? 'nothing', stack });
  });
  return remarks.length === 0 ? undefined : { ...failure, remarks: [...(failure.remarks ?? []), ...remarks] };
}

function ofTester({ expected, found }: Difference): Misfit {
  const fault = found === undefined ? 'is missing' : 'has another signature than in the handout';
  const hint = found === undefined ? 'the tester calls it: declare it as the handout does' : CHANGE_BACK;
  return { name: nameOf(expected), expected: expected.text, found, fault, hint };
}

/** The methods that the code calls by RPC, and that cannot handle one. */
function handlers({ packages, usesNetRpc }: Declared): Misfit[] {
  const all = packages.map(({ folder }) => readDeclarations(folder));
  const [library, result] = usesNetRpc ? ['net/rpc', 'error'] : ['labrpc', ''];
  const isHandler = ({ name, parameters, results }: Declaration) =>
    /^\p{Lu}/u.test(name) && parameters.length === 2 && parameters[1]?.startsWith('*') && `${results}` === result;
  return all
    .flatMap(({ functions }) => functions)
    .filter((found) => all.some(({ rpcNames }) => rpcNames.has(nameOf(found))) && !isHandler(found))
    .map((found) => ({
      name: nameOf(found),
      expected: `func (*${found.receiver}) ${capitalized(found.name)}(args *Args, reply *Reply) ${result}`.trim(),
      found,
      fault: 'is called by RPC, but does not have the signature of a handler',
      hint: `${library} calls only methods with a capital letter, two parameters, the second one a pointer, and ${usesNetRpc ? 'the result error' : 'no result: put an error into the reply'}`,
    }));
}

function nameOf({ receiver, name }: Pick<Declaration, 'receiver' | 'name'>): string {
  return receiver === '' ? name : `${receiver}.${name}`;
}

function capitalized(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** The declaration as a frame of a stack. */
function frameOf({ root }: Declared, { name, found }: Misfit): string[] {
  if (found === undefined) return [];
  return [
    `    at the declaration of ${name} (module/${relative(root, found.file).replaceAll(sep, '/')}:${found.line})`,
  ];
}
