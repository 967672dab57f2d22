import { type AnyNode, type Program, parse } from 'acorn';

/** No key of a definition lies deeper than `parts.NAME.faults.crash`. */
const DEPTH_MAX = 4;

/**
 * The line of each key in the argument of `defineLab()`, by its path: `nodes.server.count`. Constants of the top level are
 * followed, but no calls. Undefined for code without such a call.
 */
export function keyLinesIn(code: string): Record<string, number> | undefined {
  if (!code.includes('defineLab')) return undefined;
  const program = parse(code, { ecmaVersion: 'latest', locations: true });
  const constants = constantsOf(program);
  const lines = new Map<string, number>();
  const visited = new Set<AnyNode>();
  const visit = (given: AnyNode | undefined, path: readonly string[]): void => {
    const node = given?.type === 'Identifier' ? constants.get(given.name) : given;
    if (node?.type !== 'ObjectExpression' || path.length === DEPTH_MAX || visited.has(node)) return;
    visited.add(node);
    for (const property of node.properties) {
      if (property.type === 'SpreadElement') visit(property.argument, path);
      else if (!property.computed && property.loc) {
        const { key, value } = property;
        const inner = [...path, key.type === 'Identifier' ? key.name : String(key.type === 'Literal' && key.value)];
        lines.set(inner.join('.'), property.loc.start.line);
        visit(value, inner);
      }
    }
  };
  visit(definitionIn(program, code), []);
  return Object.fromEntries(lines);
}

function constantsOf({ body }: Program): Map<string, AnyNode> {
  const declared = body.flatMap((statement) =>
    statement.type === 'VariableDeclaration' ? statement.declarations : [],
  );
  return new Map(declared.flatMap(({ id, init }) => (id.type === 'Identifier' && init ? [[id.name, init]] : [])));
}

/** The bundler writes the call as `(0, import_lab.defineLab)(…)`. */
function definitionIn(value: unknown, code: string): AnyNode | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const node = value as AnyNode;
  if (node.type === 'CallExpression' && code.endsWith('.defineLab', node.callee.end)) return node.arguments[0];
  for (const child of Object.values(value)) {
    const found = definitionIn(child, code);
    if (found !== undefined) return found;
  }
  return undefined;
}
