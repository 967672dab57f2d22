import { isOfRaft } from '../../../failures/source/is-of-raft.ts';
import type { ProbeCode, SourceLanguage } from '../../../failures/source/source-language.ts';
import { PROBES } from '../variables/instrumented-bundle.ts';
import { TypeScriptReader } from './typescript-reader.ts';

/** See `src/languages/typescript/prelude/reading-probes.ts`. A bundle also runs without probes, as when it is loaded. */
const PROBE_CODE: ProbeCode = {
  fails: 'throws',
  asArguments: (list) => `f(${list})`,
  lengthOf: (list) => `${list}.length`,
  nullTestOf: (object) => `${object} == null ? ${object} : 0`,
  probe: (number, expression) => `$labsProbe(${number}, () => (${expression}))`,
  operand: (number) => [` $labsOperand(${number}, (`, '))'],
  before: (probes) => [`(${probes}, `, ')'],
  statement: (probes) => `${probes}; `,
  hasTopLevelCode: true,
  hasBareBodies: true,
  helpers: `
function $labsProbe(probe, evaluate) { if (typeof ${PROBES} === 'object') ${PROBES}.read(probe, evaluate); return true; }
function $labsOperand(probe, value) { $labsProbe(probe, () => typeof value === 'boolean' ? value : value ? 'truthy' : 'falsy'); return value; }`,
};

export const TYPESCRIPT_SOURCE: SourceLanguage = {
  name: 'TypeScript',
  sourceFile: /\.[cm]?[jt]s$/,
  grammar: 'typescript',
  read: (file, text, root) => new TypeScriptReader(file, text).read(root),
  // Raft is one package, and the service on top of it another.
  packageOf: (file) => String(isOfRaft({ file })),
  hasExactCalls: false,
  appliesOnChannel: false,
  fillsReply: false,
  returnsSeveral: false,
  hasRandomMapOrder: false,
  probes: PROBE_CODE,
};
