import type { AnyNode, Function as FunctionNode, Pattern } from 'acorn';

export function childrenOf(node: AnyNode): AnyNode[] {
  return Object.values(node)
    .flat()
    .filter((value: Partial<AnyNode> | null): value is AnyNode => typeof value?.type === 'string');
}

export function isFunction(node: AnyNode): node is AnyNode & FunctionNode {
  return /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/.test(node.type);
}

/** The variables and members to which a pattern assigns. */
export function targetsOf(pattern: Pattern | null): Pattern[] {
  switch (pattern?.type) {
    case undefined:
      return [];
    case 'ArrayPattern':
      return pattern.elements.flatMap(targetsOf);
    case 'ObjectPattern':
      return pattern.properties.flatMap((part) => targetsOf(part.type === 'Property' ? part.value : part));
    case 'AssignmentPattern':
      return targetsOf(pattern.left);
    case 'RestElement':
      return targetsOf(pattern.argument);
    default:
      return [pattern as Pattern];
  }
}

export function namesIn(pattern: Pattern | null): string[] {
  return targetsOf(pattern).flatMap((target) => (target.type === 'Identifier' ? [target.name] : []));
}

/** The variables that statements declare, without those that are functions or classes from the start. */
export function variablesOf(statements: readonly AnyNode[]): string[] {
  return statements
    .flatMap((statement) => (statement.type === 'VariableDeclaration' ? statement.declarations : []))
    .filter(({ init }) => !init || !(isFunction(init) || init.type === 'ClassExpression'))
    .flatMap(({ id }) => namesIn(id));
}

/** The name under which a function is declared, assigned or listed; empty: it has none. */
export function nameOf(node: AnyNode & FunctionNode, parent: AnyNode | undefined): string {
  const named =
    node.id ?? (parent?.type === 'VariableDeclarator' ? parent.id : parent && 'key' in parent && parent.key);
  return named && 'name' in named ? `${named.type === 'PrivateIdentifier' ? '#' : ''}${named.name}` : '';
}

/** The names that the functions inside a node mention, one set for each of the outermost ones. */
export function namesInInnerFunctions(node: AnyNode): Set<string>[] {
  const mentioned = (inner: AnyNode, names: Set<string>): Set<string> => {
    if (inner.type === 'Identifier') names.add(inner.name);
    if (inner.type === 'MemberExpression' && !inner.computed) return mentioned(inner.object, names);
    for (const child of childrenOf(inner)) mentioned(child, names);
    return names;
  };
  return childrenOf(node).flatMap((child) =>
    isFunction(child) ? [mentioned(child, new Set())] : namesInInnerFunctions(child),
  );
}

/** Does a chain of members and calls have a `?.`, after which the rest is not evaluated? */
export function mayStopEarly(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || mayStopEarly(node.object);
  return node.type === 'CallExpression' && (node.optional || mayStopEarly(node.callee));
}
