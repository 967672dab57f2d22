import { SourceMap } from 'node:module';
import { parse as parseModule } from 'acorn';
import { transformSync } from 'esbuild';
import { parse } from '../../src/failures/source/parse.ts';
import { instrumentBundle } from '../../src/languages/typescript/variables/instrument-bundle.ts';

/** The statements of a file that the instrumenter numbers, and the lines of those that the reader of sources lacks. */
export function unknownStatements(source: string): { numbered: number; unknown: string[] } {
  const { code, map } = transformSync(source.replace(/^#!/, '//'), { loader: 'ts', sourcemap: true, target: 'es2022' });
  // A bundle has its modules inside a function, without imports and exports.
  let body = code.replaceAll('import.meta', 'import_meta');
  for (const { type, start, end, declaration } of parseModule(code, { ecmaVersion: 'latest', sourceType: 'module' })
    .body) {
    if (!/^(Import|Export)/.test(type)) continue;
    const head = body.slice(start, declaration?.start ?? end);
    const instead = type === 'ExportDefaultDeclaration' ? 'var _ ='.padEnd(head.length) : head.replaceAll(/./g, ' ');
    body = body.slice(0, start) + instead + body.slice(start + head.length);
  }
  const { sites } = instrumentBundle(`(async () => { // own.ts\n${body}})`, 'bundle.js');
  const places = new SourceMap(JSON.parse(map));
  const lines = source.split('\n');
  const stmts = parse('own.ts', source).funcs.flatMap((func) => func.stmts);
  const numbered = sites.filter(({ name }) => name === undefined);
  const unknown = numbered.flatMap(({ frame }) => {
    const [, row, offset] = frame.split(':').map(Number);
    const { originalLine, originalColumn } = places.findEntry(row - 2, offset - 1);
    // The bundler's helpers for `using` precede the file's own code.
    if (originalLine === undefined) return [];
    const text = lines[originalLine];
    // A `try` and a label only hold statements. The bundler adds statements for namespaces and parameter properties.
    if (/^(try\b|\w+: (for|while)\b)/.test(text.slice(originalColumn)) || /\b(namespace|private|readonly) /.test(text))
      return [];
    const at = lines.slice(0, originalLine).reduce((sum, { length }) => sum + length + 1, originalColumn);
    const beginsHere = (stmt) => stmt.at <= at && at < stmt.end && /^(if )?[(\s]*$/.test(source.slice(stmt.at, at));
    return stmts.some(beginsHere) ? [] : text.trim();
  });
  return { numbered: numbered.length, unknown };
}
