/** Puts probes into the student's part of a bundle. This file is a script of its own, which is read when somebody looks at a run. */
import {
  type AnyNode,
  type CallExpression,
  type ClassBody,
  type Comment,
  type ForOfStatement,
  type Function as FunctionNode,
  type MemberExpression,
  type Pattern,
  parse,
  type UnaryExpression,
} from 'acorn';
import type { Site } from '../../../harness/nodes/variables/code-note.ts';
import { FIRST_ES_MODULE } from '../../../harness/realm/node-modules.ts';
import { type InstrumentedBundle, PROBES } from './instrumented-bundle.ts';
import { childrenOf, mayStopEarly, nameOf, namesIn, namesInInnerFunctions, targetsOf, variablesOf } from './syntax.ts';
import { USE, type Use, usesOfParts } from './value-uses.ts';

/** Methods of arrays, maps and sets that change them. */
const CHANGES_ALL = /^(push|pop|shift|unshift|splice|sort|reverse|fill|copyWithin|clear)$/;
const CHANGES_KEY = /^(set|add|delete)$/;
/** The bundler begins each module with a comment that names it. */
const MODULE = /^ (\S.*\.[cm]?[jt]sx?|labs-[\w-]+:.*|<define:.*>)$/;
const NOT_OWN = /(^|\/)(node_modules|src\/sdk)\/|^labs-[\w-]+[:.]|^</;
const CONSTRUCTOR = /^(make[A-Z]|main$)/;
const CONSTANT = /^[A-Z][A-Z\d_]+$|^(require|import|init)_|^__/;
/** The variable with the frame of an async function, or of the modules' top level (`prelude/promise-probes.ts`). */
const FRAME = '$frame';
const PROMISES = `${PROBES}.promises`;

/** @throws SyntaxError for a syntax that the parser does not know, RangeError for code that is nested too deeply. */
export function instrumentBundle(code: string, fileName: string): InstrumentedBundle {
  const comments: Comment[] = [];
  const program = parse(code, { ecmaVersion: 'latest', locations: true, onComment: comments });
  const modules = comments.filter(({ type, value }) => type === 'Line' && MODULE.test(value));
  const instrumenter = new Instrumenter(code, fileName);
  // CommonJS modules come first. The ES modules follow in a function of ours.
  const firstOfEs = modules.find(({ value }) => FIRST_ES_MODULE.test(`//${value}`));
  const isOwn = ({ start, end }: AnyNode) => {
    if (firstOfEs !== undefined && start < firstOfEs.start && firstOfEs.start < end) return false;
    const module = modules.findLast((comment) => comment.start < start);
    return module !== undefined && !NOT_OWN.test(module.value.trim());
  };
  const bodies = new Set([modules[0], firstOfEs].flatMap((comment) => (comment ? [bodyAround(comment, program)] : [])));
  for (const body of bodies) instrumenter.visitModules(body.filter(isOwn));
  return instrumenter.result();
}

/** The statements of the innermost block around a comment. */
function bodyAround(comment: Comment, program: AnyNode): readonly AnyNode[] {
  let body: readonly AnyNode[] = [];
  for (let node: AnyNode | undefined = program; node !== undefined;) {
    if (node.type === 'BlockStatement') body = node.body;
    node = childrenOf(node).find(({ start, end }) => start < comment.start && comment.end < end);
  }
  return body;
}

class Instrumenter {
  readonly #code: string;
  readonly #fileName: string;
  /** Texts at one position keep their order. */
  readonly #insertions: { at: number; line: number; column: number; text: string }[] = [];
  readonly #sites: Site[] = [];
  readonly #awaiting = new Set<number>();
  /** Names of the variables that are roots. */
  readonly #watched = new Set<string>();
  /** The expressions whose value a probe may take without changing V8's messages. */
  readonly #uses = new Map<AnyNode, Use>();
  #site = -1;
  #function = -1;
  #result: AnyNode | undefined;
  #isAsync = false;
  /** The name for what the current function returns, if that function makes a server or a clerk. */
  #madeName: string | undefined;

  constructor(code: string, fileName: string) {
    this.#code = code;
    this.#fileName = fileName;
  }

  result(): InstrumentedBundle {
    const start = { at: 0, line: 1, column: 0, text: `(${PROBES}) => ` };
    const insertions: InstrumentedBundle['insertions'] = new Map();
    let [code, copied] = ['', 0];
    for (const { at, line, column, text } of [start, ...this.#insertions].sort((a, b) => a.at - b.at)) {
      code += this.#code.slice(copied, at) + text;
      copied = at;
      insertions.set(line, [...(insertions.get(line) ?? []), [column, text.length]]);
    }
    return { code: code + this.#code.slice(copied), sites: this.#sites, awaiting: this.#awaiting, insertions };
  }

  visitModules(statements: readonly AnyNode[]): void {
    const first = statements.find((statement) => !('directive' in statement));
    if (first === undefined) return;
    this.#before(first, `var ${FRAME} = ${PROMISES}.enter();`);
    this.#before(first, this.#watch(variablesOf(statements).filter((name) => !CONSTANT.test(name))));
    for (const statement of statements) this.#visitStatement(statement);
  }

  #before({ start, loc }: AnyNode, text: string, back = 0): void {
    this.#insertions.push({
      at: start - back,
      line: loc?.start.line ?? 0,
      column: (loc?.start.column ?? 0) - back,
      text,
    });
  }

  #after({ end, loc }: AnyNode, text: string, back = 0): void {
    this.#insertions.push({ at: end - back, line: loc?.end.line ?? 0, column: (loc?.end.column ?? 0) - back, text });
  }

  /** Makes an expression the last argument of a probe. */
  #wrap(node: AnyNode, call: string, visit: () => void = () => this.#visit(node)): void {
    this.#before(node, `${PROBES}.${call}, (`);
    visit();
    this.#after(node, '))');
  }

  #addSite({ loc }: AnyNode, more: Partial<Site> = {}): number {
    const frame = `    at ${this.#fileName}:${loc?.start.line}:${(loc?.start.column ?? 0) + 1}`;
    return this.#sites.push({ frame, function: this.#function, ...more }) - 1;
  }

  /** The source map has no place for an opening bracket, so `(a + b) / 2` is placed at `a`. */
  #afterBrackets(node: AnyNode): AnyNode {
    const isBracketed = this.#code[node.start] === '(' && node.type !== 'ArrowFunctionExpression';
    const [first] = isBracketed ? childrenOf(node) : [];
    return first ? this.#afterBrackets(first) : node;
  }

  #watch(names: readonly string[]): string {
    for (const name of names) this.#watched.add(name);
    return names.map((name) => `${PROBES}.variable(${this.#quoted(name)}, () => ${name});`).join('');
  }

  /** The bundler adds a number to a name that is taken. */
  #quoted(name: string): string {
    const stem = name.replace(/\d+$/, '');
    return JSON.stringify(
      stem !== name && new RegExp(`\\b${stem.replaceAll('$', '\\$')}\\b`).test(this.#code) ? stem : name,
    );
  }

  #visitStatement(node: AnyNode, isAlternate = false): void {
    const isDeclaration = /^(Function|Class)Declaration$/.test(node.type) || 'directive' in node;
    const isTopLevel = this.#function < 0 && node.type === 'VariableDeclaration';
    const outer = this.#site;
    if (!isDeclaration && !isTopLevel && node.type !== 'BlockStatement' && node.type !== 'EmptyStatement') {
      // The bundler's source map has no place for the `if` of an `else if`.
      this.#site = this.#addSite(node.type === 'IfStatement' && isAlternate ? this.#afterBrackets(node.test) : node);
      this.#before(node, `${PROBES}.statement(${this.#site});`);
    }
    this.#visit(node);
    this.#site = outer;
  }

  #visitBody(node: AnyNode, isAlternate: boolean): void {
    this.#before(node, '{');
    this.#visitStatement(node, isAlternate);
    this.#after(node, '}');
  }

  /** A `for await` waits before each turn. */
  #visitAsyncLoop({ left, right, body }: ForOfStatement): void {
    const waits = `promises.waits(${FRAME}, ${this.#site}, ${PROMISES}.nextId`;
    this.#visit(left);
    this.#wrap(right, waits);
    this.#before(body, `try {${PROMISES}.runs(${FRAME});`);
    this.#visitBody(body, false);
    this.#after(body, `} finally {${PROBES}.${waits})}`);
  }

  #visit(node: AnyNode, parent?: AnyNode): void {
    const use = this.#site < 0 ? undefined : this.#uses.get(node);
    for (const [part, useOfPart] of usesOfParts(node, use)) this.#uses.set(part, useOfPart);
    const visit = () => this.#visitByType(node, parent);
    const isCall = /^(Call|New|Chain)Expression$/.test(node.type);
    const isReturned = node === this.#result && /^(Identifier|MemberExpression)$/.test(node.type);
    if (node.type === 'ForOfStatement' && node.await) this.#visitAsyncLoop(node);
    else if (node.type === 'Identifier' && use === USE.tested) this.#wrap(node, `promises.tests("${node.name}"`, visit);
    else if (use === undefined || !(isCall || isReturned)) visit();
    else this.#wrap(node, `promises.gives(${this.#site}, ${JSON.stringify(use)}, ${PROMISES}.nextId`, visit);
  }

  #visitByType(node: AnyNode, parent: AnyNode | undefined): void {
    switch (node.type) {
      case 'FunctionDeclaration':
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
        this.#visitFunction(node, parent);
        break;
      case 'BlockStatement':
      case 'StaticBlock':
        for (const statement of node.body) this.#visitStatement(statement);
        break;
      case 'SwitchCase':
        if (node.test) this.#visit(node.test);
        for (const statement of node.consequent) this.#visitStatement(statement);
        break;
      case 'IfStatement':
      case 'WhileStatement':
      case 'DoWhileStatement':
      case 'ForStatement':
      case 'ForInStatement':
      case 'ForOfStatement':
        for (const [part, child] of Object.entries(node) as [string, AnyNode | null][]) {
          if (typeof child?.type !== 'string') continue;
          if (part === 'test' && node.type !== 'ForStatement') this.#wrap(child, `condition(${this.#site}`);
          else if (/^(body|consequent|alternate)$/.test(part)) this.#visitBody(child, part === 'alternate');
          else this.#visit(child, node);
        }
        break;
      case 'ReturnStatement':
        if (node.argument) this.#visitResult(node.argument);
        break;
      case 'ClassBody':
        this.#visitParts(node);
        this.#openPrivateFields(node);
        this.#after(node, `;static { ${PROBES}.owns(this.prototype) }`, 1);
        break;
      default:
        this.#visitExpression(node, parent);
    }
  }

  #visitExpression(node: AnyNode, parent: AnyNode | undefined): void {
    const isUsedAtOnce = this.#function < 0 && parent?.type === 'MemberExpression';
    if (writesThroughChain(node)) this.#writesAnything(node);
    else if (node.type === 'AssignmentExpression') this.#visitWrite(node, node.left, node.right);
    else if (node.type === 'UpdateExpression' || isDeletion(node)) this.#visitWrite(node, node.argument as Pattern);
    else if (node.type === 'CallExpression') this.#visitCall(node);
    else if (node.type === 'AwaitExpression') {
      this.#awaiting.add(this.#site);
      const wait = () => this.#wrap(node.argument, `promises.waits(${FRAME}, ${this.#site}, ${PROMISES}.nextId`);
      this.#wrap(node, `resumed(${this.#site}`, () => this.#wrap(node, `promises.runs(${FRAME}`, wait));
    } else if (node.type === 'CatchClause' && this.#isAsync) {
      // An `await` that throws has ended, too.
      this.#before(node.body, `${PROMISES}.runs(${FRAME});`, -1);
      this.#visitParts(node);
    } else if (node.type === 'NewExpression' && node.callee.type === 'Identifier' && isUsedAtOnce) {
      // `new Server().run()` is in no variable.
      this.#wrap(node, `made(${JSON.stringify(uncapitalised(node.callee.name))}`, () => this.#visitParts(node));
    } else this.#visitParts(node);
  }

  #visitParts(node: AnyNode): void {
    for (const child of childrenOf(node)) this.#visit(child, node);
  }

  #visitFunction(node: AnyNode & FunctionNode, parent: AnyNode | undefined): void {
    const outer = [this.#function, this.#site, this.#madeName, this.#isAsync] as const;
    const name = nameOf(node, parent);
    const { body } = node;
    // The bundler makes a function of a CommonJS module, and names it after the file.
    const isModule = this.#function < 0 && parent?.type === 'Property' && parent.key.type === 'Literal';
    this.#madeName = this.#function < 0 && /^make[A-Z]/.test(name) ? uncapitalised(name.slice(4)) : undefined;
    if (!isModule) {
      this.#function = this.#sites.length;
      this.#site = this.#addSite(node, { name });
    }
    this.#isAsync = node.async;
    if (node.async) {
      // The brackets around a body that is an expression are no part of its node.
      const brackets =
        /(?<==> )\(.*/s.exec(this.#code.slice(node.params.at(-1)?.end ?? node.start, body.start))?.[0] ?? '';
      const isStrict = childrenOf(body).some((each) => 'directive' in each && each.directive === 'use strict');
      const enter = `{${isStrict ? '"use strict";' : ''}const ${FRAME} = ${PROMISES}.enter(); try {`;
      this.#before(body, node.expression ? `${enter}return ` : enter, brackets.length);
    }
    if (body.type !== 'BlockStatement') {
      this.#site = this.#addSite(this.#afterBrackets(body));
      this.#before(body, `(${PROBES}.statement(${this.#site}), `);
      this.#visitResult(body);
      this.#after(body, ')');
    } else {
      const first = body.body.find((statement) => !('directive' in statement));
      const roots = isModule ? variablesOf(body.body).filter((each) => !CONSTANT.test(each)) : rootsOf(node, name);
      if (first !== undefined && roots.length > 0)
        this.#before(first, `if (${PROBES}.isBooting) {${this.#watch(roots)}}`);
      this.#visit(body);
    }
    if (node.async)
      this.#after(node, `} catch (e) {throw ${PROMISES}.throws(${FRAME}, e)} finally {${PROMISES}.leave(${FRAME})}}`);
    [this.#function, this.#site, this.#madeName, this.#isAsync] = outer;
  }

  #visitResult(node: AnyNode): void {
    this.#result = node;
    this.#uses.set(node, USE.other);
    if (this.#isAsync) this.#wrap(node, `promises.returns(${FRAME}, ${this.#site}, ${PROMISES}.nextId`);
    else if (this.#madeName === undefined) this.#visit(node);
    else this.#wrap(node, `made(${JSON.stringify(this.#madeName)}`);
  }

  #visitWrite(node: AnyNode, left: Pattern, right?: AnyNode): void {
    const [name] = namesIn(left).filter((each) => this.#watched.has(each));
    const visit = () => {
      for (const target of targetsOf(left)) {
        if (target.type === 'MemberExpression') this.#visitMember(target, keyOf(target));
        else this.#visit(target);
      }
      if (right !== undefined) this.#visit(right, node);
    };
    if (name === undefined) visit();
    else this.#wrap(node, `assigned(${this.#site}, ${this.#quoted(name)}`, visit);
  }

  /** Notes that a member's object is written. @param key undefined: any, or the one that is computed. */
  #visitMember({ object, property, computed }: MemberExpression, key: string | undefined): void {
    if (object.type !== 'Super') this.#wrap(object, `write(${this.#site}, ${JSON.stringify(key) ?? 'void 0'}`);
    if (computed) this.#wrap(property, `key(${this.#site}`);
  }

  #visitCall(node: CallExpression): void {
    const { callee } = node;
    const method = callee.type === 'MemberExpression' ? (keyOf(callee) ?? '') : '';
    const isChange = (CHANGES_ALL.test(method) || CHANGES_KEY.test(method)) && !changesUnknownObject(node);
    if (isChange) this.#visitMember(callee as MemberExpression, undefined);
    else this.#visit(callee, node);
    for (const [position, argument] of node.arguments.entries()) {
      const isFirst = position === 0 && argument.type !== 'SpreadElement';
      if (isFirst && isChange && CHANGES_KEY.test(method)) this.#wrap(argument, `key(${this.#site}`);
      else if (isFirst && method === 'assign') this.#wrap(argument, `write(${this.#site}, void 0`);
      else this.#visit(argument, node);
    }
  }

  /** A probe inside an optional chain would break the chain. */
  #writesAnything(node: AnyNode): void {
    this.#before(node, `(${PROBES}.write(${this.#site}), `);
    for (const child of childrenOf(node)) this.#visitParts(child);
    this.#after(node, ')');
  }

  /** Only code inside a class can read its private fields. */
  #openPrivateFields(node: ClassBody): void {
    const names = node.body.flatMap((member) =>
      member.type === 'PropertyDefinition' && !member.static && member.key.type === 'PrivateIdentifier'
        ? [`#${member.key.name}`]
        : [],
    );
    if (names.length === 0) return;
    const read = `(o) => ${names.at(-1)} in o ? [${names.map((name) => `o.${name}`)}] : void 0`;
    this.#after(node, `;static { ${PROBES}.fields(${JSON.stringify(names)}, ${read}) }`, 1);
  }
}

/** The variables of a function that hold a node's state: all those of a constructor, and those that several closures share. */
function rootsOf(node: AnyNode & FunctionNode, name: string): string[] {
  const variables = node.body.type === 'BlockStatement' ? variablesOf(node.body.body) : [];
  if (variables.length === 0 || CONSTRUCTOR.test(name)) return variables;
  const closures = namesInInnerFunctions(node.body);
  return variables.filter((variable) => closures.filter((names) => names.has(variable)).length > 1);
}

function keyOf({ property, computed }: MemberExpression): string | undefined {
  if (computed || !('name' in property)) return undefined;
  return property.type === 'PrivateIdentifier' ? `#${property.name}` : property.name;
}

function isDeletion(node: AnyNode): node is UnaryExpression {
  return node.type === 'UnaryExpression' && node.operator === 'delete';
}

function writesThroughChain(node: AnyNode): boolean {
  if (isDeletion(node)) return node.argument.type === 'ChainExpression';
  return (
    node.type === 'ChainExpression' &&
    node.expression.type === 'CallExpression' &&
    changesUnknownObject(node.expression)
  );
}

function changesUnknownObject({ callee }: CallExpression): boolean {
  if (callee.type !== 'MemberExpression' || !mayStopEarly(callee.object)) return false;
  return CHANGES_ALL.test(keyOf(callee) ?? '') || CHANGES_KEY.test(keyOf(callee) ?? '');
}

/** `Raft` → `raft`, `KVServer` → `kvServer`. */
function uncapitalised(name: string): string {
  return name.replace(/^[A-Z]+?(?=[A-Z]?[a-z]|$)/, (letters) => letters.toLowerCase());
}
