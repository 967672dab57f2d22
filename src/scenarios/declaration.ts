import type { Parts, ScenarioOptions } from '../sdk/scenario.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import { expectFields, expectTexts, expectValue, type Fields, Mistake } from './mistake.ts';

/** The arguments of a call of `scenario()`. */
export interface Declaration {
  name: string;
  part: keyof Parts;
  options: ScenarioOptions;
  body(cluster: unknown): unknown;
}

/** The parts that can have scenarios, each with the options that make no sense in it. */
const PARTS: Readonly<Record<keyof Parts, readonly (keyof ScenarioOptions)[]>> = {
  mapreduce: ['servers', 'unreliable'],
  'raft/election': [],
  'raft/log': [],
  'raft/persistence': [],
  'raft/snapshots': [],
  'kvraft/service': [],
  'kvraft/snapshots': [],
  shardkv: [],
  kvappend: ['servers'],
  kvsrv: ['servers'],
  'kvraft1/service': [],
  'kvraft1/snapshots': [],
  'shardkv1/groups': [],
};

const OPTIONS: Fields<ScenarioOptions> = {
  title: ['one line of text', (value) => typeof value === 'string' && /^\P{Cc}{1,200}$/u.test(value)],
  servers: ['a number from 3 to 9', (value) => Number.isInteger(value) && Number(value) >= 3 && Number(value) <= 9],
  unreliable: ['true or false', (value) => typeof value === 'boolean'],
};

/** @throws Mistake */
export function declarationOf(name: string, rest: readonly unknown[]): Declaration {
  expectTexts({ name });
  const part = partOf(name);
  if (!isPart(part)) {
    throw new Mistake(
      `expected a part in words and a name, such as 'raft/log/my-test', but got '${name}'`,
      `the parts are ${Object.keys(PARTS).join(', ')}; \`labs list\` shows their numbers`,
    );
  }
  const own = name.slice(part.length + 1);
  expectValue(/^[a-z\d][a-z\d-]{0,59}$/.test(own), 'a name of up to 60 small letters, digits and hyphens', own);
  const [options, body] = (rest.length < 2 ? [{}, ...rest] : rest) as [ScenarioOptions, Declaration['body']];
  expectValue(typeof body === 'function', 'an async function as the last argument', body);
  expectFields(options, OPTIONS);
  const unfit = PARTS[part].find((key) => key in options);
  if (unfit !== undefined) throw new Mistake(`${part} has no option '${unfit}'`, 'leave it out');
  return { name, part, options, body };
}

function isPart(name: string): name is keyof Parts {
  return Object.hasOwn(PARTS, name);
}
