import { type AnyNode, parse } from 'acorn';
import { CONDITION, COUNT_TURN, DISCARD } from '../protocol.ts';

type Wrapping = [inner: AnyNode, before: string, after: string];

/** Makes loops count their turns, async functions count their calls, and calls report results that are unused or serve as conditions. All code stays on its line. */
export function instrument(code: string): string {
  const insertions: [offset: number, text: string][] = [];
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const wrappings = [countedTurn, discardedResult, testedResult]
      .map((wrap) => wrap(value as AnyNode))
      .filter((each) => each !== undefined);
    for (const [inner, before] of wrappings) insertions.push([inner.start, before]);
    for (const child of Object.values(value)) visit(child);
    for (const [inner, , after] of wrappings) insertions.push([inner.end, after]);
  };
  visit(parse(code, { ecmaVersion: 'latest' }));
  insertions.sort(([a], [b]) => a - b);
  const pieces = insertions.map(([offset, text], at) => code.slice(insertions[at - 1]?.[0], offset) + text);
  return pieces.join('') + code.slice(insertions.at(-1)?.[0]);
}

function countedTurn(node: AnyNode): Wrapping | undefined {
  const body = repeatedBody(node);
  if (body === undefined) return undefined;
  return body.type.endsWith('Statement') ? [body, `{${COUNT_TURN}();`, '}'] : [body, `(${COUNT_TURN}(),`, ')'];
}

function discardedResult(node: AnyNode): Wrapping | undefined {
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'CallExpression') return undefined;
  const { callee, arguments: args } = node.expression;
  const method =
    callee.type === 'MemberExpression' && callee.property.type === 'Identifier' ? callee.property.name : '';
  // Whoever attaches a handler means the work to go on in the background.
  if (['then', 'catch', 'finally'].includes(method)) return undefined;
  if (method === 'forEach' && args[0] && args.length === 1)
    return [args[0], `((each) => (...args) => ${DISCARD}(each(...args)))(`, ')'];
  return [node.expression, `${DISCARD}(`, ')'];
}

/** A variable may rightly be asked whether it has a promise, so only calls count. */
function testedResult(node: AnyNode): Wrapping | undefined {
  const condition = conditionOf(node);
  return condition?.type === 'CallExpression' ? [condition, `${CONDITION}(`, ')'] : undefined;
}

function conditionOf(node: AnyNode): AnyNode | null | undefined {
  if (node.type === 'UnaryExpression') return node.operator === '!' ? node.argument : undefined;
  if (node.type === 'LogicalExpression') return node.operator === '&&' ? node.left : undefined;
  return 'test' in node && node.type !== 'SwitchCase' ? node.test : undefined;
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
