// Rewrites that keep the meaning of a solution in Go.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { drawFileNaming, drawNaming, opaqueName, renameIdentifiers } from './names.mjs';
import { above, below, field, insert, replace } from './program.mjs';

/**
 * @typedef {import('./program.mjs').Rewrite} Rewrite
 * @typedef {import('./program.mjs').Node} Node
 */

/** Those of `mr.KeyValue` and `shardctrler.Config`, which are declared in the student's files. */
const PRESCRIBED_FIELDS = ['Key', 'Value', 'Num', 'Shards', 'Groups'];
const DECLARED_FUNCTIONS = ['function_declaration', 'method_declaration'];

/** @type {(root: Node) => string} */
const packageClauseOf = (root) => below(root, 'package_clause')[0].text;

/** @type {(spec: Node) => string} */
const pathOf = (spec) => field(spec, 'path').text.slice(1, -1);

/** The handouts since 2025 have the package raft in the folder raft1. @type {(spec: Node) => string} */
const importedName = (spec) => field(spec, 'name')?.text ?? posix.basename(pathOf(spec)).replace(/1$/, '');

/** The identifiers before an exported name, among which are all the packages that are used. @type {(node: Node) => Node[]} */
const qualifiersIn = (node) =>
  below(node, 'selector_expression', 'qualified_type')
    .filter(({ text }) => /^\w+\.[A-Z]\w*$/.test(text))
    .map((each) => each.firstNamedChild);

/** @type {(root: Node, callee: RegExp) => Node[]} */
const callsOf = (root, callee) =>
  below(root, 'call_expression').filter((call) => callee.test(field(call, 'function').text));

/** Go refuses an import that is not used. @param {import('./program.mjs').Program} program */
function blankUnusedImports(program) {
  program.edit((root) => {
    const used = new Set(qualifiersIn(root).map(({ text }) => text));
    return below(root, 'import_spec')
      .filter((spec) => !used.has(importedName(spec)))
      .map((spec) => replace(spec, `_ "${pathOf(spec)}"`));
  });
}

/** Adds a file to the package of another. @type {(program: import('./program.mjs').Program, root: Node, path: string, name: string, code: string) => void} */
function addBeside(program, root, path, name, code) {
  program.write(posix.join(posix.dirname(path), name), `${packageClauseOf(root)}\n\n${code}\n`);
}

/** An RPC handler has an exported name and two parameters, of which the second is a pointer. @type {(method: Node) => string | undefined} */
function serviceOf(method) {
  const [, reply, third] = field(method, 'parameters').namedChildren;
  if (third || !reply?.text.includes('*') || !/^[A-Z]/.test(field(method, 'name').text)) return undefined;
  return /(\w+)\)$/.exec(field(method, 'receiver').text)?.[1];
}

/** Renames the handlers of the services that the student's own code calls. @type {Rewrite} */
function rpcNames(program, random) {
  const newName = drawNaming(random);
  const stringsIn = (root) => below(root, 'interpreted_string_literal');
  const services = new Set(
    program.collect((root) => stringsIn(root).flatMap(({ text }) => /^"(\w+)\.\w*"$/.exec(text)?.[1] ?? [])),
  );
  const handlersIn = (root) =>
    below(root, 'method_declaration').flatMap((each) => (services.has(serviceOf(each)) ? field(each, 'name') : []));
  const methods = new Set(program.collect((root) => handlersIn(root).map(({ text }) => text)));
  program.edit((root) => [
    ...handlersIn(root).map((name) => replace(name, newName(name.text))),
    ...stringsIn(root).flatMap((literal) => {
      const [, service, method] = /^"(\w+\.|)(\w+)"$/.exec(literal.text) ?? [];
      return methods.has(method) ? replace(literal, `"${service}${newName(method)}"`) : [];
    }),
  ]);
}

/** Renames the exported fields of the student's structs, which travel in messages. @type {Rewrite} */
function fieldNames(program, random) {
  const newName = drawNaming(random);
  const fieldsIn = (root) => below(root, 'field_declaration').flatMap((each) => each.childrenForFieldName('name'));
  const textsOf = (nodes) => nodes.map(({ text }) => text);
  const keysIn = (root) => below(root, 'keyed_element').map((each) => each.firstNamedChild);
  const namesIn = (root) => [...below(root, 'field_identifier'), ...keysIn(root)];
  const otherDeclarationsIn = (root) =>
    below(root, ...DECLARED_FUNCTIONS, 'type_spec', 'type_alias', 'const_spec', 'var_spec').map((each) =>
      field(each, 'name'),
    );
  // Without types, a field can only be told from the others by its name.
  const fixed = new Set([
    ...PRESCRIBED_FIELDS,
    ...program.collect((root) => textsOf(namesIn(root)), program.given),
    ...program.collect((root) => textsOf(otherDeclarationsIn(root)), new Map([...program.given, ...program.own])),
  ]);
  const fields = program.collect((root) => textsOf(fieldsIn(root)));
  const renamed = new Set(fields.filter((name) => /^[A-Z]/.test(name) && !fixed.has(name)));
  // Such as `time.After(d)`, beside a field `After`.
  const isCalled = ({ parent }) => parent.type === 'selector_expression' && parent.parent.type === 'call_expression';
  program.edit((root) =>
    namesIn(root)
      .filter((name) => renamed.has(name.text) && !isCalled(name))
      .map((name) => replace(name, newName(name.text))),
  );
}

/** @type {Rewrite} */
function identifiers(program, random) {
  renameIdentifiers(program, drawNaming(random));
}

/** The course's pages let the name of a temporary file begin with that of its output file. @type {Rewrite} */
function dataFileNames(program, random) {
  const newName = drawFileNaming(random);
  const suffix = random.pick([undefined, undefined, '', '', '-', '.*.tmp']);
  program.edit((root) => [
    ...callsOf(root, /^os\.CreateTemp$/).flatMap((call) => {
      const pattern = field(call, 'arguments').lastNamedChild;
      const [rename] = callsOf(above(call, ...DECLARED_FUNCTIONS), /^os\.Rename$/);
      if (suffix === undefined || rename === undefined) return [];
      return replace(pattern, `${field(rename, 'arguments').lastNamedChild.text}+"${suffix}"`);
    }),
    ...below(root, 'interpreted_string_literal').map((each) => replace(each, newName(each.text))),
  ]);
}

/** A worker that is done exits with a code, and a fatal error has another code than 1. @type {Rewrite} */
function exitCodes(program, random) {
  const done = random.pick(['os.Exit(0)', 'os.Exit(1)', 'os.Exit(-1)', 'log.Fatal("no more tasks")']);
  const code = random.pick([2, 3, 70, 255]);
  const helpers = `import (
	"log"
	"os"
)

func exitAtEnd() { ${done} }

func exitFatal(values ...any) { log.Print(values...); os.Exit(${code}) }

func exitFatalf(format string, values ...any) { log.Printf(format, values...); os.Exit(${code}) }`;
  const endsWorker = (each) => field(above(each, ...DECLARED_FUNCTIONS, 'func_literal'), 'name')?.text === 'Worker';
  program.edit((root, path) => {
    if (packageClauseOf(root) !== 'package mr') return [];
    addBeside(program, root, path, 'exits.go', helpers);
    return [
      ...below(root, 'return_statement')
        .filter(endsWorker)
        .map((each) => replace(each, 'exitAtEnd()')),
      ...callsOf(root, /^log\.Fatalf?$/)
        .map((call) => field(call, 'function'))
        .map((callee) => replace(callee, callee.text.replace('log.', 'exit'))),
    ];
  });
  blankUnusedImports(program);
}

/** Random ids and the numbers of operations become too large for a float64 to tell neighbours apart. @type {Rewrite} */
function largeIds(program, random) {
  const high = random.pick(['1<<62', '1<<53', '-1<<63']);
  const least = `1<<${random.int(31, 61)}`;
  program.edit((root) => [
    ...callsOf(root, /^(rand\.Int63|int64)$/)
      .filter(({ text }) => /^rand|Uint64/.test(text))
      .map((id) => replace(id, `(${high} | ${id.text}&(1<<44-1))`)),
    ...below(root, 'inc_statement')
      .filter(({ text }) => /\.seq(uence)?\+\+$/i.test(text))
      .map((count) => replace(count, count.text.replace(/(.*)\+\+/, `$1 = ($1 | ${least}) + 1`))),
  ]);
}

/** @type {Rewrite} */
function logging(program, random) {
  const [imported, print] = random.pick([
    ['"log"', 'log.Println(text)'],
    ['"fmt"', 'fmt.Println(text)'],
    ['"fmt"; "os"; "time"', 'fmt.Fprintln(os.Stderr, time.Now().UnixMilli(), text)'],
  ]);
  program.edit((root, path) => {
    const bodies = below(root, ...DECLARED_FUNCTIONS)
      .map((each) => field(each, 'body'))
      .filter((body) => body.text.split('\n').length > 6 && random.chance(0.3));
    if (bodies.length > 0)
      addBeside(program, root, path, 'trace.go', `import (${imported})\n\nfunc printTrace(text string) { ${print} }`);
    const texts = ['entering', 'ERROR: not really', 'FAIL 100%', 'Übergang → 状态'];
    return bodies.map((body) => insert(body.startIndex + 1, `\n\tprintTrace("${random.pick(texts)}")`));
  });
}

/** Moves a function or a method of some files into a file of its own. @type {Rewrite} */
function movedHelper(program, random) {
  program.edit((root, path) => {
    const functions = below(root, ...DECLARED_FUNCTIONS).filter((each) => field(each, 'name').text !== 'init');
    if (functions.length === 0 || random.chance(0.5)) return [];
    const helper = random.pick(functions);
    const imports = below(root, 'import_declaration').map(({ text }) => text);
    const name = `${posix.basename(path, '.go')}_helper.go`;
    addBeside(program, root, path, name, [...imports, helper.text].join('\n\n'));
    return [replace(helper, '')];
  });
  blankUnusedImports(program);
}

/** @type {Rewrite} */
function sourceFileNames(program, random) {
  const salt = String(random.int(0, 999));
  for (const path of [...program.own.keys()]) program.move(path, `${posix.dirname(path)}/${opaqueName(path, salt)}.go`);
}

/** The variable and the bound of a loop that counts from 0, if its body leaves both alone. @type {(clause: Node) => string[]} */
function countedLoop(clause) {
  const [, variable, bound] = /^(\w+) := 0; \1 < (\w+|\w+\.[A-Z]\w*); \1\+\+$/.exec(clause.text) ?? [];
  const body = field(clause.parent, 'body').text;
  const isChanged = (name) => new RegExp(`\\b${RegExp.escape(name)} ?([-+]?=[^=]|\\+\\+|--)`).test(body);
  const isUsed = new RegExp(`\\b${variable}\\b`).test(body);
  return variable === undefined || !isUsed || [variable, bound].some(isChanged) ? [] : [variable, bound];
}

/** The module asks for the latest Go, and uses `range` over integers and functions, `new` of a value, and generic calls. @type {Rewrite} */
function newerSyntax(program, random) {
  const module = readFileSync(join(program.folder, 'src/go.mod'), 'utf8');
  program.write('src/go.mod', module.replace(/^go .*$/m, 'go 1.27'));
  const helpers = `func countUpTo(end int) func(func(int) bool) {
	return func(yield func(int) bool) {
		for i := range end {
			if !yield(i) {
				return
			}
		}
	}
}

func unchanged[T any](value T) T { return value }`;
  program.edit((root, path) => {
    addBeside(program, root, path, 'generic.go', helpers);
    return [
      ...below(root, 'for_clause').flatMap((clause) => {
        const [variable, bound] = countedLoop(clause);
        if (variable === undefined) return [];
        return replace(clause, `${variable} := range ${random.pick([bound, `countUpTo(${bound})`])}`);
      }),
      ...below(root, 'unary_expression')
        .filter((each) => each.text[0] === '&' && field(each, 'operand').type === 'composite_literal')
        .flatMap(({ startIndex, endIndex }) => [
          { from: startIndex, to: startIndex + 1, text: 'new(' },
          insert(endIndex, ')'),
        ]),
      ...callsOf(root, /^len$/)
        .filter((call) => above(call, 'if_statement') && random.chance(0.3))
        .flatMap(({ startIndex, endIndex }) => [insert(startIndex, 'unchanged[int]('), insert(endIndex, ')')]),
    ];
  });
}

/**
 * The files that a lab's tests run.
 *
 * @type {(program: import('./program.mjs').Program, entry: import('../../src/testkit/lab-test/lab-entry.ts').LabEntry) => (path: string) => boolean}
 */
function usedBy(program, { go }) {
  const folderOf = (spec) => pathOf(spec).replace(/^6\.\d+/, 'src');
  const imports = program.collect((root, path) =>
    below(root, 'import_spec').map((spec) => [posix.dirname(path), folderOf(spec)]),
  );
  const used = new Set([go.until2024, go.since2025].flatMap((each) => (each ? `src/${each.folder}` : [])));
  for (const folder of used) for (const [from, to] of imports) if (from === folder) used.add(to);
  return (path) => used.has(posix.dirname(path));
}

export const GO = {
  usedBy,
  rewrites: {
    'rpc-names': rpcNames,
    'field-names': fieldNames,
    'data-file-names': dataFileNames,
    'large-ids': largeIds,
    identifiers,
    logging,
    'exit-codes': exitCodes,
    'moved-helper': movedHelper,
    'newer-syntax': newerSyntax,
    'source-file-names': sourceFileNames,
  },
};
