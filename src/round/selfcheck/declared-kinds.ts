import type { Node } from '@vscode/tree-sitter-wasm';
import { withTree } from '../../failures/source/parse.ts';
import type { ValueKind } from '../../testkit/lab-test/user-scenario.ts';

/** `any` is a type that we cannot follow, or one that allows everything. */
type Declared = ValueKind | 'any';

/** A type as far as it concerns JSON. */
type Type =
  { is: Declared } | { name: string } | { union: Type[] } | { items: Type } | { fields: Field[] } | { partial: Type };

interface Field {
  name: string;
  type: Type;
  isOptional: boolean;
}

const ANY: Type = { is: 'any' };
const PRIMITIVES: Readonly<Record<string, Declared>> = {
  boolean: 'boolean',
  true: 'boolean',
  false: 'boolean',
  number: 'number',
  unary_expression: 'number',
  string: 'string',
  null: 'null',
  undefined: 'missing',
};

/**
 * What the types in a lab's files allow students to return, by the name of a field or a method. A solution shows only one of the
 * allowed forms. All declarations of a name count together, so a doubt is always in the student's favour.
 */
export class DeclaredKinds {
  readonly #named = new Map<string, Type[]>();
  /** All types in the files, also those inside others. */
  readonly #all: Type[] = [];
  readonly #spelled = new Set<string>();
  #hasMaps = false;

  constructor(texts: readonly string[]) {
    for (const text of texts) withTree('lab.ts', text, (root) => this.#read(root));
  }

  /** Tells whether a key names a field, and is no key of a map. */
  isField(name: string): boolean {
    return this.#fieldsCalled(name).length > 0 || (this.#spelled.has(name) && !this.#hasMaps);
  }

  /** @param depth the number of arrays between the field and the value. @returns undefined if anything is allowed, and no kind for a name without a type. */
  kindsOf(name: string, depth: number): ValueKind[] | undefined {
    const fields = this.#fieldsCalled(name);
    let types = fields.flatMap(({ type }) => this.#members(type));
    for (let left = depth; left > 0; left--)
      types = types.flatMap((type) =>
        'items' in type ? this.#members(type.items) : kindOf(type) === 'any' ? type : [],
      );
    const mayLack = depth === 0 && fields.some((field) => field.isOptional || this.#mayBeLeftOut(field));
    const kinds = [...types.map(kindOf), ...(mayLack ? ['missing' as const] : [])];
    return kinds.every((kind) => kind !== 'any') ? kinds : undefined;
  }

  #fieldsCalled(name: string): Field[] {
    return this.#all.flatMap((type) => ('fields' in type ? type.fields : [])).filter((field) => field.name === name);
  }

  /** A field may be absent from a `Partial`, and from a union that has another member without it. */
  #mayBeLeftOut(field: Field): boolean {
    return this.#all.some((type) => {
      if (!('partial' in type || 'union' in type)) return false;
      const objects = this.#members(type).filter((each) => 'fields' in each);
      if (!objects.some(({ fields }) => fields.includes(field))) return false;
      return 'partial' in type || objects.some(({ fields }) => fields.every(({ name }) => name !== field.name));
    });
  }

  #members(type: Type, outer: readonly string[] = []): Type[] {
    if ('union' in type) return type.union.flatMap((each) => this.#members(each, outer));
    if ('partial' in type) return this.#members(type.partial, outer);
    if (!('name' in type)) return [type];
    if (outer.includes(type.name)) return [];
    return (this.#named.get(type.name) ?? [ANY]).flatMap((each) => this.#members(each, [...outer, type.name]));
  }

  #read(node: Node): void {
    const name = node.childForFieldName('name')?.text ?? '';
    if (node.type === 'type_alias_declaration' || node.type === 'interface_declaration') {
      const type = this.#typeOf(node.childForFieldName('value') ?? node.childForFieldName('body'));
      this.#named.set(name, [...(this.#named.get(name) ?? []), type]);
      const base = node.namedChildren.find((child) => child?.type === 'extends_type_clause');
      for (const each of base?.namedChildren ?? []) this.#typeOf(each);
    } else if (node.type === 'type_annotation' || node.type === 'type_arguments') {
      for (const child of node.namedChildren) this.#typeOf(child);
    } else {
      if (node.type === 'property_identifier' || node.type === 'shorthand_property_identifier_pattern')
        this.#spelled.add(node.text);
      for (const child of node.namedChildren) if (child) this.#read(child);
    }
  }

  #typeOf(node: Node | null | undefined): Type {
    const type = node ? this.#translate(node) : ANY;
    this.#all.push(type);
    return type;
  }

  #translate(node: Node): Type {
    const children = node.namedChildren.filter((child) => child !== null && child.type !== 'comment');
    const inner = (): Type[] => children.map((child) => this.#typeOf(child));
    switch (node.type) {
      case 'predefined_type':
        return { is: PRIMITIVES[node.text] ?? 'any' };
      case 'literal_type':
        return { is: PRIMITIVES[children[0]?.type ?? ''] ?? 'any' };
      case 'template_literal_type':
        return { is: 'string' };
      case 'type_identifier':
        return { name: node.text };
      case 'union_type':
      case 'type_annotation':
      case 'parenthesized_type':
      case 'readonly_type':
        return { union: inner() };
      case 'array_type':
      case 'tuple_type':
        return { items: { union: inner() } };
      case 'function_type':
        return this.#typeOf(node.childForFieldName('return_type'));
      case 'object_type':
      case 'interface_body':
        return { fields: children.flatMap((member) => (member ? this.#fieldOf(member) : [])) };
      case 'generic_type':
        return this.#generic(node);
      default:
        inner();
        return ANY;
    }
  }

  #generic(node: Node): Type {
    const given = (node.childForFieldName('type_arguments')?.namedChildren ?? []).map((each) => this.#typeOf(each));
    const [first = ANY] = given;
    const name = node.childForFieldName('name')?.text ?? '';
    this.#hasMaps ||= name === 'Record';
    if (name === 'Promise' || name === 'Readonly') return { union: [first] };
    if (name === 'Array' || name === 'ReadonlyArray') return { items: first };
    if (name === 'Partial') return { partial: first };
    return name === 'Record' ? { is: 'object' } : { name };
  }

  /** The type of a method is that of its result. */
  #fieldOf(member: Node): Field[] {
    const type = this.#typeOf(member.childForFieldName('type') ?? member.childForFieldName('return_type'));
    this.#hasMaps ||= member.type === 'index_signature';
    if (member.type !== 'property_signature' && member.type !== 'method_signature') return [];
    const name = (member.childForFieldName('name')?.text ?? '').replaceAll(/^['"]|['"]$/g, '');
    return [{ name, type, isOptional: member.children.some((child) => child?.type === '?') }];
  }
}

function kindOf(type: Type): Declared {
  return 'is' in type ? type.is : 'items' in type ? 'array' : 'object';
}
