// Rewrites that keep the meaning of a solution in TypeScript.
import { posix } from 'node:path';
import { withFoundations } from '../../src/testkit/lab-test/lab-entry.ts';
import { drawFileNaming, drawNaming, opaqueName, renameIdentifiers } from './names.mjs';
import { above, below, field, insert, replace } from './program.mjs';

/**
 * @typedef {import('./program.mjs').Rewrite} Rewrite
 * @typedef {import('./program.mjs').Node} Node
 */

const FUNCTIONS = ['function_declaration', 'method_definition', 'arrow_function', 'function_expression'];

/** Such a program speaks a protocol with fixed names, and does so on its standard output. @type {(path: string) => boolean} */
const isForMaelstrom = (path) => path.startsWith('glomers/');

/** @type {(root: Node) => Node[]} */
const bodiesIn = (root) => below(root, 'function_declaration', 'method_definition').map((each) => field(each, 'body'));

/** The strings that name the student's other files. @type {(root: Node) => Node[]} */
const importsIn = (root) =>
  below(root, 'import_statement', 'export_statement')
    .map((each) => field(each, 'source'))
    .filter((source) => source?.text[1] === '.');

/** @type {(path: string, source: Node) => string} */
const targetOf = (path, source) => posix.join(posix.dirname(path), source.text.slice(1, -1));

/** @type {Rewrite} */
function rpcNames(program, random) {
  const newName = drawNaming(random);
  const isTable = (pair) => field(pair, 'key').text === 'rpc' && field(pair, 'value').type === 'object';
  const handlersIn = (pair) =>
    field(pair, 'value').namedChildren.flatMap((each) => (field(each, 'key') ?? field(each, 'name'))?.text ?? []);
  const methods = new Set(program.collect((root) => below(root, 'pair').filter(isTable).flatMap(handlersIn)));
  program.edit((root) =>
    below(root, 'property_identifier', 'string_fragment')
      .filter(({ text }) => methods.has(text))
      .map((name) => replace(name, newName(name.text))),
  );
}

/** @type {Rewrite} */
function identifiers(program, random) {
  renameIdentifiers(program, drawNaming(random), (path) => !isForMaelstrom(path));
}

/** @type {Rewrite} */
function dataFileNames(program, random) {
  const newName = drawFileNaming(random);
  program.edit((root) => below(root, 'template_string').map((each) => replace(each, newName(each.text))));
}

/** A worker that is done exits with a code, and perhaps with a complaint. @type {Rewrite} */
function exitCodes(program, random) {
  const exit = `{ ${random.pick(['', "console.error('no more tasks'); "])}process.exit(${random.pick([0, 1, 2, 255])}); }`;
  const endsWorker = (each) => field(above(each, ...FUNCTIONS), 'name')?.text === 'runWorker';
  program.edit((root) =>
    below(root, 'return_statement')
      .filter((each) => each.namedChildCount === 0 && endsWorker(each))
      .map((each) => replace(each, exit)),
  );
}

/** Ids of clients become as long as UUIDs, and their operations are numbered from far beyond 32 bits. @type {Rewrite} */
function largeIds(program, random) {
  const prefix = '0'.repeat(random.int(8, 24));
  const least = 2 ** random.int(31, 52);
  program.edit((root) => [
    ...below(root, 'call_expression')
      .filter(({ text }) => /^Math\.random\(\)\.toString\(36\)\.slice\([^()]*\)$/.test(text))
      .map((id) => replace(id, `('${prefix}' + ${id.text})`)),
    ...below(root, 'augmented_assignment_expression', 'update_expression').flatMap((count) => {
      const [, counter] = /^(?:\+\+)?(this\.latest|sequence|lastId)(?: \+= 1)?$/.exec(count.text) ?? [];
      return counter === undefined ? [] : replace(count, `${counter} = Math.max(${counter}, ${least}) + 1`);
    }),
  ]);
}

/** @type {Rewrite} */
function logging(program, random) {
  program.edit((root, path) =>
    bodiesIn(root)
      .filter((body) => body.namedChildCount > 2 && random.chance(0.3))
      .map((body) => {
        const print = isForMaelstrom(path) ? 'error' : random.pick(['log', 'error', 'debug']);
        const text = random.pick(['entering', 'ERROR: not really', 'FAIL 100%', 'Übergang → 状态']);
        return insert(body.startIndex + 1, `\n  console.${print}('${text}', Date.now());`);
      }),
  );
}

/** Moves a function of some files into a file of its own. The two files then import each other. @type {Rewrite} */
function movedHelper(program, random) {
  program.edit((root, path) => {
    const declarations = root.namedChildren.map((each) => field(each, 'declaration') ?? each);
    const functions = declarations.filter(({ type }) => type === 'function_declaration');
    // Another file cannot assign to a variable.
    if (functions.length === 0 || declarations.some(({ text }) => text.startsWith('let ')) || random.chance(0.5))
      return [];
    const helper = random.pick(functions);
    const name = field(helper, 'name').text;
    const used = new Set(below(helper, 'identifier', 'shorthand_property_identifier').map(({ text }) => text));
    const needed = declarations
      .filter(({ type }) => /^(function|class|lexical)_declaration$/.test(type))
      .flatMap((each) => (each.type === 'lexical_declaration' ? each.namedChildren : [each]))
      .map((each) => field(each, 'name').text)
      .filter((each) => each !== name && used.has(each));
    const [file, newFile] = [posix.basename(path), `${posix.basename(path, '.ts')}-helper.ts`];
    const lines = [
      ...below(root, 'import_statement').map(({ text }) => text),
      `import { ${needed.map((each) => `${each}ForHelper as ${each}`).join(', ')} } from './${file}';`,
      `export ${helper.text}`,
    ];
    program.write(posix.join(posix.dirname(path), newFile), `${lines.join('\n')}\n`);
    const isExported = helper.parent.type === 'export_statement';
    const exported = [...needed.map((each) => `${each} as ${each}ForHelper`), ...(isExported ? [name] : [])];
    return [
      replace(isExported ? helper.parent : helper, `import { ${name} } from './${newFile}';`),
      insert(root.endIndex, `\nexport { ${exported.join(', ')} };\n`),
    ];
  });
}

/** The modules at the top, and the programs for Maelstrom, are found by their names. @type {Rewrite} */
function sourceFileNames(program, random) {
  const salt = String(random.int(0, 999));
  const newPathOf = (path) =>
    path.includes('/') && !isForMaelstrom(path) ? `${posix.dirname(path)}/${opaqueName(path, salt)}.ts` : path;
  program.edit((root, path) =>
    importsIn(root).map((source) => {
      const newFile = posix.basename(newPathOf(targetOf(path, source)));
      return replace(source, source.text.replace(/[^/]+(?=.$)/, newFile));
    }),
  );
  for (const path of [...program.own.keys()]) if (newPathOf(path) !== path) program.move(path, newPathOf(path));
}

/** Makes the members private that are only reached through `this`. @type {(root: Node) => import('./program.mjs').Edit[]} */
function privateNames(root) {
  return below(root, 'class_body').flatMap((body) =>
    body.namedChildren.flatMap((member) => {
      const modifier = member.namedChildren.find(({ text }) => text === 'private');
      const name = field(member, 'name');
      if (modifier === undefined || name.text === 'constructor') return [];
      const uses = below(body, 'property_identifier', 'shorthand_property_identifier_pattern').filter(
        (each) => each.text === name.text && each.id !== name.id && each.parent.type !== 'pair',
      );
      if (!uses.every(({ parent }) => field(parent, 'object')?.type === 'this')) return [];
      return [replace(modifier, ''), ...[name, ...uses].map(({ startIndex }) => insert(startIndex, '#'))];
    }),
  );
}

/** `#private`, `using`, `satisfies` and `Iterator.from`. @type {Rewrite} */
function newerSyntax(program, random) {
  const some = (nodes) => nodes.filter(() => random.chance(0.3));
  const wrap = (node, start, end) => [insert(node.startIndex, start), insert(node.endIndex, end)];
  program.edit((root) => [
    ...privateNames(root),
    ...some(bodiesIn(root).filter((body) => body.namedChildCount > 2)).map((body) =>
      insert(body.startIndex + 1, '\n  using _scope = { [Symbol.dispose]() {} };'),
    ),
    ...some(below(root, 'return_statement').flatMap((each) => each.firstNamedChild ?? [])).flatMap((value) =>
      wrap(value, '(', ') satisfies unknown'),
    ),
    ...some(below(root, 'for_in_statement').filter(({ text }) => /^for \(const .* of /.test(text))).flatMap((loop) =>
      wrap(field(loop, 'right'), 'Iterator.from(', ')'),
    ),
  ]);
}

/**
 * The files that a lab's tests run.
 *
 * @type {(program: import('./program.mjs').Program, entry: import('../../src/testkit/lab-test/lab-entry.ts').LabEntry) => (path: string) => boolean}
 */
function usedBy(program, entry) {
  if (entry.standalone) return isForMaelstrom;
  const imports = program.collect((root, path) => importsIn(root).map((source) => [path, targetOf(path, source)]));
  const used = new Set(withFoundations(entry).map((name) => `${name}.ts`));
  for (const path of used) for (const [from, to] of imports) if (from === path) used.add(to);
  return (path) => used.has(path);
}

export const TYPESCRIPT = {
  usedBy,
  rewrites: {
    'rpc-names': rpcNames,
    'data-file-names': dataFileNames,
    'exit-codes': exitCodes,
    'large-ids': largeIds,
    identifiers,
    logging,
    'moved-helper': movedHelper,
    'newer-syntax': newerSyntax,
    'source-file-names': sourceFileNames,
  },
};
