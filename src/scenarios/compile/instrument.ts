import { type AnyNode, type Identifier, parse } from 'acorn';
import { CONDITION, COUNT_TURN, DISCARD, TYPE, UNUSED, USE } from '../protocol.ts';

type Wrapping = [inner: AnyNode, before: string, after: string];

/**
 * Makes loops count their turns, async functions count their calls, calls report results that are unused or serve as conditions,
 * and expressions report the variable that they look inside, or the type that they find. All code stays on its line.
 */
export function instrument(code: string): string {
  const insertions: [offset: number, text: string][] = [];
  const visit = (value: unknown, parent?: AnyNode): void => {
    if (typeof value !== 'object' || value === null) return;
    const wrappings = [countedTurn, discardedResult, unusedAwait, testedResult, askedType, usedVariable]
      .map((wrap) => wrap(value as AnyNode, parent))
      .filter((each) => each !== undefined);
    for (const [inner, before] of wrappings) insertions.push([inner.start, before]);
    for (const child of Object.values(value)) visit(child, Array.isArray(value) ? parent : (value as AnyNode));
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

function askedType(node: AnyNode): Wrapping | undefined {
  return node.type === 'UnaryExpression' && node.operator === 'typeof' ? [node, `${TYPE}(`, ')'] : undefined;
}

function unusedAwait(node: AnyNode): Wrapping | undefined {
  const isUnused = node.type === 'ExpressionStatement' && node.expression.type === 'AwaitExpression';
  return isUnused ? [node.expression, `${UNUSED}(`, ')'] : undefined;
}

/** The report precedes the whole expression, so that V8's messages still quote it as it is written. */
function usedVariable(node: AnyNode, parent?: AnyNode): Wrapping | undefined {
  if (parent === undefined || isTarget(node, parent)) return undefined;
  const isInChain = innerOf(parent) === node || parent.type === 'ChainExpression';
  const root = isInChain ? undefined : isOpenedBy(parent, node) && node.type === 'Identifier' ? node : rootOf(node);
  return root && [node, `(${USE}(${root.name},'${root.name}'),`, ')'];
}

/** The variable `a` in `a.b.c()`. Undefined if the expression allows it to be absent, as `a?.b` does. */
function rootOf(node: AnyNode): Identifier | undefined {
  const inner = node.type === 'ChainExpression' ? node.expression : innerOf(node);
  if (inner?.type !== 'Identifier') return inner && rootOf(inner);
  return node.type === 'MemberExpression' && !node.optional ? inner : undefined;
}

function innerOf(node: AnyNode): AnyNode | undefined {
  if (node.type === 'MemberExpression') return node.object;
  if (node.type === 'TaggedTemplateExpression') return node.tag;
  return node.type === 'CallExpression' || node.type === 'NewExpression' ? node.callee : undefined;
}

/** Tells whether a value is iterated or destructured. */
function isOpenedBy(parent: AnyNode, node: AnyNode): boolean {
  if (parent.type === 'ForOfStatement') return parent.right === node;
  if (parent.type === 'VariableDeclarator') return parent.init === node && parent.id.type !== 'Identifier';
  return parent.type === 'SpreadElement';
}

/** Tells whether an expression may be assigned to or deleted, which a wrapped one cannot. */
function isTarget(node: AnyNode, parent: AnyNode): boolean {
  if (parent.type === 'UnaryExpression') return parent.operator === 'delete';
  if (parent.type === 'Property') return node.type === 'MemberExpression';
  if (['UpdateExpression', 'ArrayPattern', 'RestElement'].includes(parent.type)) return true;
  return 'left' in parent && parent.left === node && !['BinaryExpression', 'LogicalExpression'].includes(parent.type);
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
