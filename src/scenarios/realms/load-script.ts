import { shownText } from '../../base/shown-text.ts';
import {
  type DeclaredLab,
  lineOfKey,
  type ScenarioLine,
  type ScenarioScript,
  VALUE_KINDS,
} from '../../testkit/lab-test/user-scenario.ts';
import { type Declaration, declarationOf } from '../declaration.ts';
import { Mistake } from '../mistake.ts';
import { addedTests, type Definition, declaredLab } from '../own-lab/definition.ts';
import type { BadValue, Complaint, Services } from '../protocol.ts';
import type { Bridge } from './bridge.ts';

const TEXT_CHARS_MAX = 2_000;

/** What the top level of a script has declared. Lines are those of the script. */
export interface LoadedScript {
  /** The tests that `labs` adds to a lab have no body. */
  scenarios: (Omit<Declaration, 'body'> & Partial<Declaration> & { line: number | undefined })[];
  lab?: { definition: Definition; declared: DeclaredLab; line: number | undefined };
}

/** Runs the top level of a script in its open realm. */
export function loadScript(
  bridge: Bridge,
  script: ScenarioScript,
  { complain, random, log, ...values }: Pick<Services, 'complain'> & Partial<Services>,
): LoadedScript {
  const loaded: LoadedScript = { scenarios: [] };
  let isLoaded = false;
  const atTopLevel = <Args extends unknown[], Result>(call: string, declare: (...args: Args) => Result) =>
    bridge.offer(
      (...args: Args): Result => {
        if (isLoaded) throw new Mistake(`${call} is called inside a test`, 'call it at the top level of the file');
        return declare(...args);
      },
      { kind: 'needs-line' },
    );
  const add = (declaration: Declaration): void => void loaded.scenarios.push({ ...declaration, line: bridge.line });
  const scenario = atTopLevel('scenario()', (name: string, ...rest: unknown[]) => {
    if (loaded.lab) throw new Mistake('scenario() is called beside a lab', 'add a test to the lab with its test()');
    add(declarationOf(name, rest));
  });
  /** The realm would blame the line of the call. */
  const declare = (definition: Definition): DeclaredLab => {
    try {
      return declaredLab(definition);
    } catch (error) {
      if (!(error instanceof Mistake)) throw error;
      const { message, hint, keys } = error;
      complain(checkedComplaint({ message, hint, line: lineOfKey(script, keys) ?? bridge.line }));
      throw error;
    }
  };
  const defineLab = atTopLevel('defineLab()', (definition: Definition) => {
    if (loaded.lab || loaded.scenarios.length > 0)
      throw new Mistake('defineLab() is called after a scenario or another lab', 'give each lab a folder of its own');
    const lab = declare(definition);
    loaded.lab = { definition, declared: lab, line: bridge.line };
    const test = atTopLevel('test()', (name: string, ...rest: unknown[]) => {
      const declaration = declarationOf(name, rest, lab);
      if ([...loaded.scenarios, ...addedTests(lab)].some((other) => other.name === declaration.name))
        throw new Mistake(`the lab already has a test '${name}'`, 'choose another name');
      add(declaration);
    });
    return bridge.offer({ test }, { kind: 'object', noun: 'a lab' });
  });
  const services: Services = {
    scenario,
    defineLab,
    complain: (complaint) => complain(checkedComplaint(complaint)),
    sourceLines: script.lines.map((each) => each?.line ?? 0),
    random,
    watchedFields: values.watchedFields ?? '{}',
    hasLargeIntegers: values.hasLargeIntegers ?? false,
    log: log && ((level, text) => isLoaded && log(textOf(level), textOf(text, Number.POSITIVE_INFINITY))),
  };
  bridge.enter('load', bridge.offer(services, { kind: 'object', noun: 'the services' }));
  isLoaded = true;
  const { lab } = loaded;
  if (lab) loaded.scenarios.push(...addedTests(lab.declared).map((test) => ({ ...test, line: lab.line })));
  return loaded;
}

/** The source of a script's line. */
export function sourceOf({ lines }: ScenarioScript, line: number = 0): ScenarioLine | undefined {
  return lines[line - 1] ?? undefined;
}

export function checkedComplaint(complaint: Partial<Complaint> | null): Complaint {
  const { message, hint, line, expected, actual, badValue } = complaint ?? {};
  return {
    message: textOf(message),
    hint: textOf(hint),
    line: typeof line === 'number' ? line : undefined,
    ...(expected !== undefined && { expected: textOf(expected), actual: textOf(actual) }),
    badValue: badValue && checkedValue(badValue),
  };
}

export function checkedValue({ node, method, args, result, path, name, found }: BadValue): BadValue {
  return {
    node: textOf(node),
    method: textOf(method),
    args: textOf(args),
    result: textOf(result),
    path: textOf(path),
    name: textOf(name),
    found: VALUE_KINDS.find((kind) => kind === found) ?? 'missing',
  };
}

function textOf(value: unknown, charsMax: number = TEXT_CHARS_MAX): string {
  return typeof value === 'string' ? shownText(value.slice(0, charsMax)) : '';
}
