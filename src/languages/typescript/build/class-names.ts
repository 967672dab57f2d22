import type { AnyNode, Class, Identifier } from 'acorn';
import { childrenOf } from '../variables/syntax.ts';
import { BundleSourceMap } from './bundle-source-map.ts';

/** The bundler puts `_` before the name of a class that mentions itself, and a number after a name that is taken. */
const MAY_BE_RENAMED = /\bclass (_|\S+\d )|\d = class\b/;

/**
 * Gives the classes of a bundle the names that they have in their source. The bundler's own `keepNames` would also wrap every
 * named closure in a call, which makes it many times slower to create. Text is added only at the ends of lines, so the source
 * map still holds.
 */
export async function withClassNames(code: string, map: string): Promise<string> {
  if (!MAY_BE_RENAMED.test(code)) return code;
  const sources = new BundleSourceMap(map, '');
  let named = code;
  for (const { node, variable } of (await classesIn(code)).sort((a, b) => b.node.body.start - a.node.body.start)) {
    const id = node.id ?? variable;
    if (id === undefined) continue;
    const { name, place } = originOf(id, sources);
    // In `var A = class _A`, both names come from the one of `class A`.
    const isInvented = variable !== undefined && variable !== id && originOf(variable, sources).place === place;
    const original = isInvented ? name.replace(/^_/, '') : name;
    if (original === id.name) continue;
    const at = node.body.start + 1;
    named = `${named.slice(0, at)} static #labsName = labsScope.nameClass(this, ${JSON.stringify(original)});${named.slice(at)}`;
  }
  return named;
}

function originOf({ name, loc }: Identifier, sources: BundleSourceMap): { name: string; place: string } {
  const { line = 1, column = 0 } = loc?.start ?? {};
  return { name: sources.name(line, column + 1) ?? name, place: JSON.stringify(sources.place(line, column + 1)) };
}

interface FoundClass {
  node: Class;
  /** The variable to which it is assigned. */
  variable: Identifier | undefined;
}

async function classesIn(code: string): Promise<FoundClass[]> {
  const { parse } = await import('acorn');
  const pending: [node: AnyNode, parent?: AnyNode][] = [];
  try {
    pending.push([parse(code, { ecmaVersion: 'latest', locations: true })]);
  } catch {
    // Node decides whether such code runs.
    return [];
  }
  const found: FoundClass[] = [];
  for (const [node, parent] of pending) {
    for (const child of childrenOf(node)) pending.push([child, node]);
    if (node.type !== 'ClassDeclaration' && node.type !== 'ClassExpression') continue;
    const target =
      parent?.type === 'VariableDeclarator'
        ? parent.id
        : parent?.type === 'AssignmentExpression'
          ? parent.left
          : undefined;
    found.push({ node, variable: target?.type === 'Identifier' ? target : undefined });
  }
  return found;
}
