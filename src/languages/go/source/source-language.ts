import type { ProbeCode, SourceLanguage } from '../../../failures/source/source-language.ts';
import { GoReader } from './go-reader.ts';
import { standIn } from './grammar-gaps.ts';

/** See `src/languages/go/guest/prints`. A comparison fits every named Boolean type, and needs no generics. */
const PROBE_CODE: ProbeCode = {
  fails: 'panics',
  asArguments: (list) => `package p\nvar _ = f(${list})\n`,
  lengthOf: (list) => `len(${list})`,
  probe: (number, expression) => `labsnode.Probe(${number}, func() { labsnode.Show(${expression}) })`,
  operand: (number) => [`(labsnode.Operand(${number}, (`, ') == true) == true)'],
  before: (probes) => [`((${probes}) == true && (`, '))'],
  statement: (probes) => `_ = ${probes}; `,
  hasTopLevelCode: false,
  hasBareBodies: false,
  helpers: '',
};

export const GO_SOURCE: SourceLanguage = {
  name: 'Go',
  sourceFile: /\.go$/,
  testFile: /_test\.go$/,
  grammar: 'go',
  standIn,
  read: (file, text, root) => new GoReader(file, text).read(root),
  packageOf: (file) => file.replace(/[^/\\]*$/, ''),
  hasExactCalls: true,
  appliesOnChannel: true,
  fillsReply: true,
  returnsSeveral: true,
  hasRandomMapOrder: true,
  probes: PROBE_CODE,
};
