import type { Minimum, ScenarioOptions } from '../sdk/scenario.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import type { DeclaredLab, DeclaredScenario, ScenarioFile } from '../testkit/lab-test/user-scenario.ts';
import { expectFields, expectValue, type Fields, FLAG, FROM_ZERO } from './expect-value.ts';
import { Mistake } from './mistake.ts';
import { type Definition, declaredLab, expectTestOf, TEST_OPTIONS } from './own-lab/definition.ts';
import { isOffered, OFFERED_PARTS } from './parts.ts';

/** The arguments of a call of `scenario()`. */
export interface Declaration {
  name: string;
  options: DeclaredScenario['options'];
  body(cluster: unknown): unknown;
}

const MINIMUM: Fields<Minimum> = {
  crashes: FROM_ZERO,
  operations: FROM_ZERO,
  commits: FROM_ZERO,
  elections: FROM_ZERO,
  snapshotsInstalled: FROM_ZERO,
};

const OPTIONS: Fields<ScenarioOptions> = {
  title: ['one line of text', (value) => typeof value === 'string' && /^\P{Cc}{1,200}$/u.test(value)],
  servers: ['a number from 3 to 9', (value) => Number.isInteger(value) && Number(value) >= 3 && Number(value) <= 9],
  unreliable: FLAG,
  maxRaftState: ['a number of bytes from 1 on', (value) => Number.isSafeInteger(value) && Number(value) >= 1],
  minimum: ['an object', (value) => value instanceof Object],
};

/** @param lab present for a test of a lecturer's lab, whose name gets that of the lab in front. @throws Mistake */
export function declarationOf(name: string, rest: readonly unknown[], lab?: DeclaredLab): Declaration {
  expectValue(typeof name === 'string', 'a string as the name', name);
  const part = partOf(name);
  if (lab) expectValue(name.includes('/'), `a part and a name, such as '${Object.keys(lab.parts)[0]}/my-test'`, name);
  else if (!isOffered(part)) {
    throw new Mistake(
      /^[a-z].*\//.test(name)
        ? `labs offers no scenarios for '${part}'`
        : `expected a part in words and a name, such as 'raft/log/my-test', but got '${name}'`,
      `the parts with scenarios are ${Object.keys(OFFERED_PARTS).join(', ')}; \`labs list\` shows their numbers`,
    );
  }
  const own = name.slice(part.length + 1);
  expectValue(/^[a-z\d][a-z\d-]{0,59}$/.test(own), 'a name of up to 60 small letters, digits and hyphens', own);
  const [options, body] = (rest.length < 2 ? [{}, ...rest] : rest) as [Declaration['options'], Declaration['body']];
  expectValue(typeof body === 'function', 'an async function as the last argument', body);
  expectFields<ScenarioOptions>(options, lab ? { ...OPTIONS, ...TEST_OPTIONS } : OPTIONS);
  if (lab) expectTestOf(lab, part, options);
  expectFields(options.minimum ?? {}, MINIMUM);
  const fit = !lab && isOffered(part) ? OFFERED_PARTS[part].options : ['unreliable'];
  const unfit = (['servers', 'unreliable', 'maxRaftState'] as const).find(
    (key) => key in options && !fit.includes(key),
  );
  if (unfit !== undefined) throw new Mistake(`${part} has no option '${unfit}'`, 'leave it out');
  return { name: lab ? `${lab.name}/${name}` : name, options, body };
}

/** Checks what another process has listed. */
export function isDeclarable({
  scenarios,
  lab,
}: Pick<ScenarioFile, 'lab'> & { scenarios: readonly Omit<Declaration, 'body'>[] }): boolean {
  try {
    if (lab) declaredLab(lab as Definition);
    for (const { name, options } of scenarios) {
      const declared = declarationOf(name.slice(lab ? lab.name.length + 1 : 0), [options, () => {}], lab);
      if (declared.name !== name) return false;
    }
    return true;
  } catch {
    return false;
  }
}
