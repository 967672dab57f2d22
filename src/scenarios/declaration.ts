import type { ScenarioOptions } from '../sdk/scenario.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import { expectFields, expectTexts, expectValue, type Fields } from './expect-value.ts';
import { Mistake } from './mistake.ts';
import { isOffered, OFFERED_PARTS } from './parts.ts';

/** The arguments of a call of `scenario()`. */
export interface Declaration {
  name: string;
  options: ScenarioOptions;
  body(cluster: unknown): unknown;
}

const OPTIONS: Fields<ScenarioOptions> = {
  title: ['one line of text', (value) => typeof value === 'string' && /^\P{Cc}{1,200}$/u.test(value)],
  servers: ['a number from 3 to 9', (value) => Number.isInteger(value) && Number(value) >= 3 && Number(value) <= 9],
  unreliable: ['true or false', (value) => typeof value === 'boolean'],
};

/** @throws Mistake */
export function declarationOf(name: string, rest: readonly unknown[]): Declaration {
  expectTexts({ name });
  const part = partOf(name);
  if (!isOffered(part)) {
    throw new Mistake(
      /^[a-z].*\//.test(name)
        ? `labs offers no scenarios for '${part}'`
        : `expected a part in words and a name, such as 'raft/log/my-test', but got '${name}'`,
      `the parts with scenarios are ${Object.keys(OFFERED_PARTS).join(', ')}; \`labs list\` shows their numbers`,
    );
  }
  const own = name.slice(part.length + 1);
  expectValue(/^[a-z\d][a-z\d-]{0,59}$/.test(own), 'a name of up to 60 small letters, digits and hyphens', own);
  const [options, body] = (rest.length < 2 ? [{}, ...rest] : rest) as [ScenarioOptions, Declaration['body']];
  expectValue(typeof body === 'function', 'an async function as the last argument', body);
  expectFields(options, OPTIONS);
  const unfit = OFFERED_PARTS[part].unfitOptions?.find((key) => key in options);
  if (unfit !== undefined) throw new Mistake(`${part} has no option '${unfit}'`, 'leave it out');
  return { name, options, body };
}

export function isDeclarable({ name, options }: Pick<Declaration, 'name' | 'options'>): boolean {
  try {
    declarationOf(name, [options, () => {}]);
    return true;
  } catch {
    return false;
  }
}
