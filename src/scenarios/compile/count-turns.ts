import { type AnyNode, parse } from 'acorn';
import { COUNT_TURN } from '../evaluate.ts';

/** Makes every loop count its turns, and every async function its calls. All code stays on its line. */
export function countTurns(code: string): string {
  const insertions: [offset: number, text: string][] = [];
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const body = repeatedBody(value as AnyNode);
    const isStatement = body?.type.endsWith('Statement');
    if (body) insertions.push([body.start, isStatement ? `{${COUNT_TURN}();` : `(${COUNT_TURN}(),`]);
    for (const child of Object.values(value)) visit(child);
    if (body) insertions.push([body.end, isStatement ? '}' : ')']);
  };
  visit(parse(code, { ecmaVersion: 'latest' }));
  insertions.sort(([a], [b]) => a - b);
  const pieces = insertions.map(([offset, text], at) => code.slice(insertions[at - 1]?.[0], offset) + text);
  return pieces.join('') + code.slice(insertions.at(-1)?.[0]);
}

function repeatedBody(node: AnyNode): AnyNode | undefined {
  switch (node.type) {
    case 'ForStatement':
    case 'ForOfStatement':
    case 'WhileStatement':
    case 'DoWhileStatement':
      return node.body;
    // Any other endless recursion overflows the stack.
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return node.async ? node.body : undefined;
    default:
      return undefined;
  }
}
