import { type AnyNode, parse } from 'acorn';

/** The lines of the calls of a lab's `test()` whose functions call `measure()`, by themselves or through names of the top level. */
export function measuringLinesIn(code: string): number[] {
  if (!code.includes('measure')) return [];
  const program = parse(code, { ecmaVersion: 'latest', locations: true });
  const definitions = new Map<string, AnyNode>();
  for (const statement of program.body) {
    for (const each of statement.type === 'VariableDeclaration' ? statement.declarations : [statement]) {
      const value = each.type === 'VariableDeclarator' ? each.init : each;
      const isFunction = value?.type.includes('Function');
      if (isFunction && 'id' in each && each.id?.type === 'Identifier') definitions.set(each.id.name, each);
    }
  }
  const measures = (root: AnyNode, visited: Set<AnyNode>): boolean =>
    nodesIn(root).some((node) => {
      if (node.type !== 'Identifier') return false;
      const definition = definitions.get(node.name);
      if (definition === undefined) return node.name === 'measure';
      return !visited.has(definition) && measures(definition, visited.add(definition));
    });
  const lines = nodesIn(program).flatMap((node) => {
    if (node.type !== 'CallExpression' || !code.endsWith('test', node.callee.end)) return [];
    return node.callee.loc && measures(node, new Set()) ? [node.callee.loc.end.line] : [];
  });
  return [...lines];
}

function* nodesIn(value: unknown): Generator<AnyNode> {
  if (typeof value !== 'object' || value === null) return;
  if ('type' in value) yield value as AnyNode;
  for (const child of Object.values(value)) yield* nodesIn(child);
}
