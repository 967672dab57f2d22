import { groupsOf } from '../../../../base/group-by.ts';
import {
  type Declaration,
  type Declarations,
  isWholeNumber,
  readDeclarations,
  type Signature,
} from './declarations.ts';
import type { CalledPackage } from './tester-calls.ts';

/** A function that is not declared as the tester expects it. Most differences do no harm: `src/languages/go/guest` adapts to them. */
export interface Difference {
  folder: string;
  expected: Signature;
  /** Undefined: the package has no such function. */
  found: Declaration | undefined;
  /**
   * `results`: the tester cannot use them. `parameters`: one has another type, and gets a zero value if the code compiles.
   * `other`: any further difference, which matters only if an error names the function.
   */
  part: 'results' | 'parameters' | 'other';
}

/** The differences between a submission's packages and the hand-outs. */
export function differencesIn(packages: readonly CalledPackage[]): Difference[] {
  return packages.flatMap(({ folder, expected: signatures }) => {
    const declarations = readDeclarations(folder);
    const { functions, structs } = declarations;
    return groupsOf(signatures, ({ receiver, name }) => `${receiver}.${name}`).flatMap((forms): Difference[] => {
      const [expected, ...others] = forms;
      const { name, receiver } = expected;
      const namesakes = functions.filter((each) => each.name === name && (each.receiver === '') === (receiver === ''));
      const found = namesakes.find((each) => each.receiver === receiver);
      // The type may have another name, or get the method from a field.
      if (found === undefined && (namesakes.length > 0 || (receiver !== '' && !structs.has(receiver)))) return [];
      if (found && others.some((form) => differingPart(form, found, declarations) === undefined)) return [];
      const part = found === undefined ? 'other' : differingPart(expected, found, declarations);
      return part === undefined ? [] : [{ folder, expected, found, part }];
    });
  });
}

/** Tells whether the words of the compiler or of the runtime name the function. */
export function isNamedIn(errors: string, { expected }: Difference): boolean {
  // Raft's `Make` and `Snapshot` begin with calls of ours.
  const named = errors.replaceAll(/\blabsObserve\b/g, 'Make').replaceAll('labsObserveSnapshot', 'Snapshot');
  return new RegExp(`\\b(Labs)?${expected.name}\\b`).test(named);
}

function differingPart(
  expected: Signature,
  found: Signature,
  { structs }: Declarations,
): Difference['part'] | undefined {
  const [wanted, given = ''] = [expected.results[0], found.results[0]];
  const isConstructor = expected.receiver === '';
  const hasSameResults = `${expected.results}` === `${found.results}`;
  // The type that a constructor makes may have any name.
  // The interface `raftapi.Raft` has the name of the package's struct.
  const isStruct = structs.has(given) && !found.text.includes(`.${given}`);
  const isOtherKind = given === '' || given.startsWith('[]') !== wanted?.startsWith('[]') || isStruct;
  if (wanted !== undefined && (isConstructor ? isOtherKind : !hasSameResults)) return 'results';
  if (!isWithin(expected.parameters, found.parameters) && !isWithin(found.parameters, expected.parameters))
    return 'parameters';
  const hasSameCount = wanted === undefined || expected.results.length === found.results.length;
  return `${expected.parameters}` === `${found.parameters}` && hasSameCount ? undefined : 'other';
}

/** Tells whether a list of types is another one, with some left out. */
function isWithin(shorter: readonly string[], longer: readonly string[]): boolean {
  const fits = (a: string, b: string) =>
    a === b || a === 'any' || b === 'any' || (isWholeNumber(a) && isWholeNumber(b));
  return longer.reduce((count, type) => count + Number(fits(type, shorter[count] ?? '')), 0) >= shorter.length;
}
