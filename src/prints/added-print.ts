import { LabsError } from '../base/errors.ts';
import { shownLine } from '../base/shown-text.ts';
import { withTree } from '../failures/source/parse.ts';
import { childrenOf } from '../failures/source/tree-reader.ts';
import { languageOf } from './languages.ts';

/** A print that a replay has, and the student's file has not. */
export interface AddedPrint {
  file: string;
  line: number;
  /** Empty: the variables that the line reads, and the operands that decide its condition. */
  expressions: readonly string[];
  /** The offset of the statement before or after which it comes, if labs has chosen the place. */
  statement?: { at: number; isAfter: boolean };
}

const EXAMPLE = `write it as in --print 'raft.ts:272 prev, this.log.length'`;
const CHARS_MAX = 1_000;

/** Reads `FILE:LINE EXPRESSION, …`. @throws LabsError if the text has another form. */
export function parsePrint(text: string): AddedPrint {
  const [, file, line, list = ''] = /^(.+?):(\d{1,9})(?::\d+)?:?(?:\s+(.*))?$/.exec(text.trim()) ?? [];
  if (file === undefined)
    throw badPrint(`--print expects FILE:LINE and expressions on one line, but got '${shownLine(text)}'`, EXAMPLE);
  if (list.length > CHARS_MAX)
    throw badPrint(`a print has ${list.length} characters, but at most ${CHARS_MAX} are allowed`, 'make two prints');
  const { name, asArguments } = languageOf(file);
  const source = asArguments(list);
  const expressions = withTree(file, source, (root) => {
    const call = root.descendantForIndex(source.indexOf('('), source.indexOf('(') + 1)?.parent;
    if (root.hasError || call?.text !== `(${list})`) return undefined;
    return childrenOf(call).map((each) => each.text);
  });
  if (expressions === undefined)
    throw badPrint(
      `cannot print '${shownLine(list)}': expected expressions in ${name}, with commas between them`,
      'check its brackets and quotes; a statement cannot be printed',
    );
  return { file, line: Number(line), expressions };
}

export function badPrint(message: string, hint: string): LabsError {
  return new LabsError('bad-print', message, { hint });
}
