import type { Node } from '@vscode/tree-sitter-wasm';
import { type Expr, type Func, lastName, type Stmt } from '../../../failures/source/syntax.ts';
import { type Block, childrenOf, fieldsNamed, TreeReader } from '../../../failures/source/tree-reader.ts';

const KINDS: Readonly<Record<string, Stmt['kind']>> = {
  return_statement: 'return',
  throw_statement: 'return',
  break_statement: 'jump',
  continue_statement: 'jump',
  debugger_statement: 'plain',
  expression_statement: 'plain',
  lexical_declaration: 'plain',
  variable_declaration: 'plain',
};
/** Nothing in these runs. */
const WITHOUT_CODE = /^(import_statement|(ambient|interface|type_alias)_declaration|type_annotation)$/;
const FUNCTION_OR_CLASS = /^(arrow_function|function_expression|generator_function|method_definition|class)$/;

export class TypeScriptReader extends TreeReader {
  protected readBlock(node: Node | null, block: Block): void {
    for (const child of childrenOf(node)) this.#readStmt(child, block);
  }

  #readStmt(node: Node | null, block: Block): void {
    if (node === null || WITHOUT_CODE.test(node.type)) return;
    const part = (name: string) => node.childForFieldName(name);
    // The grammar takes a namespace and "use strict" for expressions.
    const isDeclaration =
      node.type === 'expression_statement' && /^(internal_module|string)$/.test(node.firstChild?.type ?? '');
    const kind = isDeclaration ? undefined : KINDS[node.type];
    if (kind !== undefined) return void this.addStmt(node, kind, block, null, (stmt) => this.#readSimple(node, stmt));
    switch (node.type) {
      case 'function_declaration':
      case 'generator_function_declaration': {
        // It sees the variables around it, like a literal.
        const read = () => void this.#readFunc(node, this.textOf(part('name')));
        this.addStmt(node, 'plain', block, part('body'), read);
        break;
      }
      case 'class_declaration':
      case 'abstract_class_declaration':
        this.addStmt(node, 'plain', block, part('body'), () => this.#readClass(node));
        break;
      case 'if_statement': {
        const inner = this.addStmt(node, 'if', block, part('consequence'), (stmt) => {
          stmt.condition = this.#optional(part('condition'));
        });
        this.#readStmt(part('consequence'), inner);
        this.#readStmt(part('alternative'), { ...inner, isElse: true });
        break;
      }
      case 'for_statement':
      case 'for_in_statement':
      case 'while_statement':
      case 'do_statement': {
        const inner = this.addStmt(node, 'loop', block, part('body'), (stmt) => {
          const [left, over, update] = [part('left'), this.#optional(part('right')), part('increment')];
          if (left && over) this.#assign(stmt, left, this.operation(node, 'range', [over]), [], true);
          this.#readSimple(part('initializer'), stmt);
          stmt.condition = this.#optional(
            fieldsNamed(node, 'condition').find(({ type }) => type !== 'empty_statement'),
          );
          if (update) this.#readEffect(update, stmt);
        });
        this.#readStmt(part('body'), inner);
        break;
      }
      case 'switch_statement':
        this.#readCases(node, block);
        break;
      default:
        if (FUNCTION_OR_CLASS.test(node.type)) this.addStmt(node, 'plain', block, part('body'), () => this.#expr(node));
        else this.readBlock(node, block);
    }
  }

  #readCases(node: Node, block: Block): void {
    const inner = this.addStmt(node, 'switch', block, node.childForFieldName('body'), (stmt) => {
      stmt.values = fieldsNamed(node, 'value').map((each) => this.#expr(each));
    });
    for (const each of childrenOf(node.childForFieldName('body'))) {
      const body = fieldsNamed(each, 'body');
      const own = this.addStmt(each, 'case', inner, body[0], (stmt) => {
        const value = this.#optional(each.childForFieldName('value'));
        stmt.condition = value && this.operation(each, '==', [...(inner.parent?.values ?? []), value]);
      });
      for (const child of body) this.#readStmt(child, own);
    }
  }

  #readSimple(node: Node | null, stmt: Stmt): void {
    for (const child of stmt.kind === 'jump' ? [] : childrenOf(node)) {
      const name = child.type === 'variable_declarator' ? child.childForFieldName('name') : null;
      if (name !== null) this.#assign(stmt, name, this.#optional(child.childForFieldName('value')), [], true);
      else if (stmt.kind === 'return') stmt.values.push(this.#expr(child));
      else this.#readEffect(child, stmt);
    }
  }

  /** An expression that stands for its effect. */
  #readEffect(node: Node, stmt: Stmt): void {
    const target = node.childForFieldName(node.type === 'update_expression' ? 'argument' : 'left');
    if (target === null || !/assignment|update/.test(node.type)) return void stmt.values.push(this.#expr(node));
    const isWhole = node.type === 'assignment_expression';
    this.#assign(stmt, target, isWhole ? this.#optional(node.childForFieldName('right')) : this.#expr(node), [], false);
  }

  #assign(stmt: Stmt, pattern: Node, value: Expr | undefined, part: readonly string[], declares: boolean): void {
    const inner = (node: Node | null | undefined, ...more: string[]) =>
      node && this.#assign(stmt, node, value, [...part, ...more], declares);
    const children = childrenOf(pattern);
    if (pattern.type === 'array_pattern') for (const [place, child] of children.entries()) inner(child, `#${place}`);
    else if (pattern.type === 'object_pattern') {
      for (const child of children) {
        const key = child.childForFieldName('key') ?? child.childForFieldName('left') ?? child;
        inner(
          child.childForFieldName('value') ?? child,
          ...(child.type === 'rest_pattern' ? [] : [`.${this.textOf(key)}`]),
        );
      }
    } else if (/^(rest|(object_)?assignment)_pattern$/.test(pattern.type)) {
      inner(children[0]);
      this.#readFunctionsIn(children[1]);
    } else {
      const target = this.#expr(pattern);
      if (value?.kind === 'function') value.func.name ||= lastName(target);
      stmt.assignments.push({ target, value, part, declares });
    }
  }

  #readClass(node: Node): void {
    const type = this.textOf(node.childForFieldName('name'));
    const fields: string[] = [];
    const initializer = this.addFunc(node, '');
    initializer.receiver = { name: 'this', type };
    const block = { func: initializer, parent: undefined, isElse: false };
    for (const part of childrenOf(node)) if (part.type !== 'class_body') this.#readFunctionsIn(part);
    for (const member of childrenOf(node.childForFieldName('body'))) {
      const [name, value] = [this.textOf(member.childForFieldName('name')), member.childForFieldName('value')];
      if (member.type === 'method_definition')
        this.#readFunc(member, name === 'constructor' ? type : name).receiver = initializer.receiver;
      else if (name === '') this.readBlock(member, block);
      else fields.push(name);
      if (value === null) continue;
      this.addStmt(member, 'plain', block, null, (stmt) => {
        const span = this.spanOf(member);
        const target: Expr = { ...span, kind: 'field', of: { ...span, kind: 'name', text: 'this' }, name };
        stmt.assignments.push({ target, value: this.#named(value, name), part: [], declares: false });
      });
    }
    this.tree.types.set(type, fields);
  }

  #readFunc(node: Node, name: string): Func {
    const func = this.addFunc(node, name);
    const block = { func, parent: undefined, isElse: false };
    func.isGetter = node.children.some((child) => child?.type === 'get');
    const params = [...childrenOf(node.childForFieldName('parameters')), ...fieldsNamed(node, 'parameter')];
    for (const param of params) {
      const pattern = param.childForFieldName('pattern') ?? param;
      func.params.push(this.textOf(pattern));
      this.#readFunctionsIn(param.childForFieldName('value'));
      // A pattern takes a parameter apart, whose name is the pattern's text.
      const whole: Expr = { ...this.spanOf(pattern), kind: 'name' };
      if (pattern.type !== 'identifier')
        this.addStmt(pattern, 'plain', block, null, (stmt) => this.#assign(stmt, pattern, whole, [], true));
    }
    const body = node.childForFieldName('body');
    if (body?.type === 'statement_block') this.readBlock(body, block);
    else if (body !== null) {
      const isEffect = /assignment|update/.test(body.type);
      this.addStmt(body, isEffect ? 'plain' : 'return', block, null, (stmt) => this.#readEffect(body, stmt));
    }
    return func;
  }

  /** The value of this syntax is not followed, but it may still hold statements. */
  #readFunctionsIn(node: Node | null | undefined): void {
    if (node && FUNCTION_OR_CLASS.test(node.type)) this.#expr(node);
    else for (const child of childrenOf(node)) this.#readFunctionsIn(child);
  }

  #optional(node: Node | null | undefined): Expr | undefined {
    return node ? this.#expr(node) : undefined;
  }

  /** The value of a field. A function takes the field's name. */
  #named(node: Node, name: string): Expr {
    const value = this.#expr(node);
    if (value.kind === 'function') value.func.name ||= name;
    return value;
  }

  #expr(node: Node): Expr {
    const span = this.spanOf(node);
    const parts = (...names: string[]) => names.flatMap((name) => this.#optional(node.childForFieldName(name)) ?? []);
    const all = () => childrenOf(node).map((child) => this.#expr(child));
    const unread: Expr = { ...span, kind: 'literal' };
    switch (node.type) {
      case 'identifier':
      case 'this':
      case 'shorthand_property_identifier':
      case 'shorthand_property_identifier_pattern':
        return { ...span, kind: 'name' };
      case 'parenthesized_expression':
      case 'non_null_expression':
      case 'as_expression':
      case 'satisfies_expression':
      case 'template_substitution':
      case 'expression_statement':
        return this.#optional(childrenOf(node)[0]) ?? unread;
      case 'member_expression':
        return {
          ...span,
          kind: 'field',
          of: parts('object')[0] ?? unread,
          name: this.textOf(node.childForFieldName('property')),
        };
      case 'subscript_expression': {
        const [of = unread, index = unread] = parts('object', 'index');
        return { ...span, kind: 'index', of, index };
      }
      case 'call_expression':
      case 'new_expression': {
        const [callee = unread] = parts('function', 'constructor');
        const args = childrenOf(node.childForFieldName('arguments')).map((each) => this.#expr(each));
        // The grammar takes `await f<T>(x)` for a call of `await f`.
        const [awaited] = callee.kind === 'operation' && callee.operator === 'await' ? callee.operands : [];
        const call: Expr = { ...span, kind: 'call', callee: awaited ?? callee, args };
        return awaited ? this.operation(node, 'await', [call]) : call;
      }
      case 'await_expression':
        return this.operation(node, 'await', all());
      case 'spread_element':
        return this.operation(node, '...', all());
      case 'ternary_expression':
        return this.operation(node, '?:', all());
      case 'template_string':
      case 'sequence_expression':
      case 'assignment_expression':
        return this.operation(node, ',', all());
      case 'unary_expression':
      case 'binary_expression':
      case 'update_expression':
      case 'augmented_assignment_expression':
        return this.operation(node, this.textOf(node.childForFieldName('operator')).replace(/^([=!]=)=$/, '$1'), all());
      case 'array':
        return { ...span, kind: 'composite', items: all().map((value) => ({ value })) };
      case 'object': {
        const items = childrenOf(node).map((item) => {
          if (item.type === 'spread_element') return { value: this.#expr(item) };
          this.#readFunctionsIn(item.childForFieldName('key'));
          const key = this.textOf(item.childForFieldName('key') ?? item.childForFieldName('name') ?? item);
          return { key, value: this.#named(item.childForFieldName('value') ?? item, key) };
        });
        return { ...span, kind: 'composite', items };
      }
      case 'arrow_function':
      case 'function_expression':
      case 'generator_function':
      case 'method_definition':
        return { ...span, kind: 'function', func: this.#readFunc(node, '') };
      case 'class':
        this.#readClass(node);
        return unread;
      default:
        this.#readFunctionsIn(node);
        return unread;
    }
  }
}
