import type { Node } from '@vscode/tree-sitter-wasm';
import type { Expr, Func, Stmt } from '../../../failures/source/syntax.ts';
import { type Block, childrenOf, fieldsNamed, TreeReader } from '../../../failures/source/tree-reader.ts';

const KINDS: Readonly<Record<string, Stmt['kind']>> = {
  return_statement: 'return',
  break_statement: 'jump',
  continue_statement: 'jump',
  goto_statement: 'jump',
  go_statement: 'go',
  defer_statement: 'defer',
};

export class GoReader extends TreeReader {
  protected readBlock(node: Node | null, block: Block): void {
    for (const child of childrenOf(node)) this.#readStmt(child, block);
  }

  #readStmt(node: Node, block: Block): void {
    const part = (name: string) => node.childForFieldName(name);
    switch (node.type) {
      case 'block':
      case 'statement_list':
      case 'labeled_statement':
      case 'var_declaration':
      case 'var_spec_list':
      case 'type_declaration':
        this.readBlock(node, block);
        break;
      case 'const_declaration':
        this.#readConstants(node, block);
        break;
      case 'package_clause':
      case 'import_declaration':
      case 'label_name':
        return;
      case 'type_spec':
        this.tree.types.set(this.textOf(part('name')), this.#namesIn(childrenOf(part('type'))[0]));
        break;
      case 'function_declaration':
      case 'method_declaration':
        this.#readFunc(node, this.textOf(part('name')));
        break;
      case 'if_statement': {
        const inner = this.addStmt(node, 'if', block, part('consequence'), (stmt) => {
          this.#readSimple(part('initializer'), stmt);
          stmt.condition = this.#listOf(part('condition'))[0];
        });
        this.readBlock(part('consequence'), inner);
        const other = part('alternative');
        if (other) this.#readStmt(other, { ...inner, isElse: true });
        break;
      }
      case 'for_statement':
        this.readBlock(
          part('body'),
          this.addStmt(node, 'loop', block, part('body'), (stmt) => this.#readClause(childrenOf(node)[0], stmt)),
        );
        break;
      case 'expression_switch_statement':
      case 'type_switch_statement':
      case 'select_statement':
        this.#readCases(node, block);
        break;
      default:
        this.addStmt(node, KINDS[node.type] ?? 'plain', block, null, (stmt) => this.#readSimple(node, stmt));
    }
  }

  /** A constant without a value repeats the last one. */
  #readConstants(node: Node, block: Block): void {
    let value: Node | null = null;
    for (const spec of childrenOf(node)) {
      value = spec.childForFieldName('value') ?? value;
      this.addStmt(spec, 'plain', block, null, (stmt) => {
        const values = this.#listOf(value);
        for (const [at, name] of fieldsNamed(spec, 'name').entries())
          stmt.assignments.push({ target: this.#expr(name), value: values[at], part: [], declares: true });
      });
    }
  }

  #readClause(clause: Node | undefined, stmt: Stmt): void {
    if (clause === undefined || clause.type === 'block') return;
    const part = (name: string) => clause.childForFieldName(name);
    if (clause.type === 'for_clause') {
      this.#readSimple(part('initializer'), stmt);
      stmt.condition = this.#listOf(part('condition'))[0];
      this.#readSimple(part('update'), stmt);
    } else if (clause.type === 'range_clause') {
      const over = this.#listOf(part('right'));
      const isChannel = this.tree.channels.has(/\w*$/.exec(over[0]?.text ?? '')?.[0] ?? '');
      const [key, element] = [isChannel ? '<-' : 'keys', 'range'].map((name) => this.operation(clause, name, over));
      stmt.values = key ? [key] : [];
      for (const [place, target] of this.#listOf(part('left')).entries())
        stmt.assignments.push({ target, value: place === 0 ? key : element, part: [], declares: true });
    } else stmt.condition = this.#expr(clause);
  }

  #readCases(node: Node, block: Block): void {
    const cases = childrenOf(node).filter(({ type }) => type.endsWith('_case'));
    const kind = node.type === 'select_statement' ? 'select' : 'switch';
    const brace = node.children.find((child) => child?.type === '{');
    const inner = this.addStmt(node, kind, block, brace, (stmt) => {
      this.#readSimple(node.childForFieldName('initializer'), stmt);
      stmt.values = this.#listOf(node.childForFieldName('value'));
      for (const target of this.#listOf(node.childForFieldName('alias')))
        stmt.assignments.push({ target, value: stmt.values[0], part: [], declares: true });
    });
    const tag = inner.parent?.values[0];
    for (const each of cases) {
      const body = childrenOf(each).find(({ type }) => type === 'statement_list') ?? null;
      const colon = each.children.findLast((child) => child?.type === ':');
      const own = this.addStmt(each, 'case', inner, colon, (stmt) => {
        this.#readSimple(each.childForFieldName('communication'), stmt);
        const tests = this.#listOf(each.childForFieldName('value')).map((value) =>
          tag === undefined ? value : this.operation(each, '==', [tag, value]),
        );
        stmt.condition = tests.length > 1 ? this.operation(each, '||', tests) : tests[0];
      });
      this.readBlock(body, own);
    }
  }

  /** A statement without blocks, or such a part of a header. */
  #readSimple(node: Node | null, stmt: Stmt): void {
    if (node === null) return;
    const part = (name: string) => this.#listOf(node.childForFieldName(name));
    const assign = (targets: readonly Expr[], values: readonly Expr[], declares: boolean) => {
      const isShared = values.length === 1 && targets.length > 1;
      for (const [place, target] of targets.entries()) {
        const value = values[isShared ? 0 : place];
        if (value?.kind === 'function' && target.kind === 'name') value.func.name = target.text;
        stmt.assignments.push({ target, value, part: isShared ? [`#${place}`] : [], declares });
      }
      if (targets.length === 0) stmt.values.push(...values);
    };
    const operator = this.textOf(node.childForFieldName('operator'));
    switch (node.type) {
      case 'var_spec':
        this.#namesOf(node);
        assign(
          fieldsNamed(node, 'name').map((name) => this.#expr(name)),
          part('value'),
          true,
        );
        break;
      case 'short_var_declaration':
      case 'receive_statement':
        assign(
          part('left'),
          part('right'),
          node.children.some((child) => child?.type === ':='),
        );
        break;
      case 'assignment_statement': {
        const [left, right] = [part('left'), part('right')];
        assign(left, operator === '=' ? right : [this.operation(node, operator, [...left, ...right])], false);
        break;
      }
      case 'inc_statement':
      case 'dec_statement': {
        const targets = childrenOf(node).map((child) => this.#expr(child));
        assign(targets, [this.operation(node, '++', targets)], false);
        break;
      }
      case 'send_statement':
        assign([this.operation(node, '<-', part('channel'))], part('value'), false);
        break;
      default:
        if (stmt.kind !== 'jump') stmt.values.push(...childrenOf(node).flatMap((child) => this.#listOf(child)));
    }
  }

  #readFunc(node: Node, name: string): Func {
    const func = this.addFunc(node, name);
    const [receiver] = childrenOf(node.childForFieldName('receiver'));
    if (receiver !== undefined) {
      const type = /\w+/.exec(this.textOf(receiver.childForFieldName('type')))?.[0] ?? '';
      func.receiver = { name: this.textOf(receiver.childForFieldName('name')), type };
    }
    func.params = this.#namesIn(node.childForFieldName('parameters'));
    const result = node.childForFieldName('result');
    func.results = result?.type === 'parameter_list' ? this.#namesIn(result) : [];
    this.readBlock(node.childForFieldName('body'), { func, parent: undefined, isElse: false });
    return func;
  }

  /** The names in a list of fields or parameters. An embedded field has the name of its type. */
  #namesIn(list: Node | null | undefined): string[] {
    return childrenOf(list).flatMap((each) => this.#namesOf(each));
  }

  /** The names of a declaration. Those of channels are noted. */
  #namesOf(each: Node): string[] {
    const [names, type] = [fieldsNamed(each, 'name').map((name) => this.textOf(name)), each.childForFieldName('type')];
    const typeName = /\w*$/.exec(this.textOf(type))?.[0] ?? '';
    if (type?.type === 'channel_type') for (const name of names) this.tree.channels.set(name, typeName);
    return names.length > 0 ? names : [each.type === 'field_declaration' ? typeName : '_'];
  }

  #listOf(node: Node | null | undefined): Expr[] {
    if (!node) return [];
    return (node.type === 'expression_list' ? childrenOf(node) : [node]).map((each) => this.#expr(each));
  }

  #expr(node: Node): Expr {
    const span = this.spanOf(node);
    const parts = (...names: string[]) => names.flatMap((name) => this.#listOf(node.childForFieldName(name)));
    const unread: Expr = { ...span, kind: 'literal' };
    switch (node.type) {
      case 'identifier':
        return { ...span, kind: 'name' };
      case 'parenthesized_expression':
      case 'literal_element':
      case 'variadic_argument':
        return this.#listOf(childrenOf(node)[0])[0] ?? unread;
      case 'selector_expression':
        return {
          ...span,
          kind: 'field',
          of: parts('operand')[0] ?? unread,
          name: this.textOf(node.childForFieldName('field')),
        };
      case 'index_expression': {
        const [of = unread, index = unread] = parts('operand', 'index');
        return { ...span, kind: 'index', of, index };
      }
      case 'slice_expression':
        return this.operation(node, '[:]', parts('operand', 'start', 'end'));
      case 'type_assertion_expression':
      case 'type_conversion_expression':
        return this.operation(node, '()', parts('operand'));
      case 'unary_expression':
      case 'binary_expression':
        return this.operation(node, this.textOf(node.childForFieldName('operator')), parts('operand', 'left', 'right'));
      case 'call_expression': {
        const args = childrenOf(node.childForFieldName('arguments')).map((each) => this.#expr(each));
        return { ...span, kind: 'call', callee: parts('function')[0] ?? unread, args };
      }
      case 'composite_literal':
      case 'literal_value': {
        const items = childrenOf(node.childForFieldName('body') ?? node).map((item) => {
          if (item.type !== 'keyed_element') return { value: this.#expr(item) };
          const [key, value = item] = childrenOf(item);
          return { key: this.textOf(key), value: this.#expr(value) };
        });
        return { ...span, kind: 'composite', type: this.textOf(node.childForFieldName('type')), items };
      }
      case 'func_literal':
        return { ...span, kind: 'function', func: this.#readFunc(node, '') };
      default:
        return unread;
    }
  }
}
