import { findNodeAtLocation, type ParseError, parse, parseTree, printParseErrorCode, visit } from 'jsonc-parser';

/**
 * Reads JSON as people save it: with comments, or a comma behind the last entry.
 *
 * @throws SyntaxError that names line and column.
 */
export function parseJson(text: string): unknown {
  const errors: ParseError[] = [];
  const value: unknown = parse(text, errors, { allowTrailingComma: true });
  const [first] = errors;
  if (first === undefined) return value;
  const before = text.slice(0, first.offset).split('\n');
  const place = `line ${before.length}, column ${(before.at(-1) ?? '').length + 1}`;
  throw new SyntaxError(`${place}: ${inWords(printParseErrorCode(first.error))}`);
}

/** The line of the value at a path; undefined if there is no such value, or the text has only one line. */
export function lineAt(text: string, path: readonly PropertyKey[]): number | undefined {
  const tree = parseTree(text);
  const keys = path.map((key) => (typeof key === 'number' ? key : String(key)));
  const node = tree && findNodeAtLocation(tree, keys);
  return node === undefined || !text.trim().includes('\n') ? undefined : text.slice(0, node.offset).split('\n').length;
}

/** The paths of the keys that an object has more than once. */
export function repeatedKeys(text: string): (string | number)[][] {
  const objects: Set<string>[] = [];
  const repeated: (string | number)[][] = [];
  visit(text, {
    onObjectBegin: () => void objects.push(new Set()),
    onObjectEnd: () => void objects.pop(),
    onObjectProperty(key, _offset, _length, _line, _column, pathOf) {
      if (objects.at(-1)?.has(key)) repeated.push([...pathOf(), key]);
      objects.at(-1)?.add(key);
    },
  });
  return repeated;
}

/** `CommaExpected` → `comma expected`. */
function inWords(code: string): string {
  return code.replaceAll(/(?<=[a-z])([A-Z])/g, ' $1').toLowerCase();
}
