import { entryOf, MARK, OUTCOME, outcomeOf, siteOf } from '../../harness/nodes/variables/line-log.ts';
import type { StackMap } from '../../runner/submission/stack-map.ts';
import type { RecordedCode } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { Program } from '../source/program.ts';
import type { OwnCode } from './code-of-run.ts';
import { GoStatements } from './go-statements.ts';
import type { SourceFiles } from './source-files.ts';
import { StatementTable } from './statement-table.ts';

/**
 * Finds the sites of a record in the student's files. Sites in other files are left out.
 *
 * @param parse is needed only for Go, whose sites are mere lines.
 */
export function findOwnCode(
  { sites, reached, paths }: RecordedCode,
  { map, files }: { map: StackMap; files: SourceFiles },
  parse?: (sources: ReadonlyMap<string, string>) => Program,
): OwnCode {
  const table = new StatementTable();
  const places = sites.map(({ frame }) => map.mapStack(frame).places[0]);
  for (const source of places.map((place) => place && files.at(place.file)))
    if (source !== undefined) table.sources.set(source.name, source.text);
  const go = parse && new GoStatements(table, parse(table.sources));
  const statementOf = sites.map(({ function: first, name }, site) => {
    const place = places[site];
    const source = place && files.at(place.file);
    if (place === undefined || source === undefined) return -1;
    const [file, line] = [source.name, place.line];
    if (first === undefined) return go?.add(site, { file, line }, name !== undefined) ?? -1;
    const own = {
      name: name === '' ? 'function' : nameInSource(name ?? '', source.text),
      file,
      firstLine: line,
      lastLine: line,
    };
    const inFunction = table.functionOf(own, `${file} ${first}`);
    return name === undefined ? table.add(file, line, inFunction, place.column) : -1;
  });
  for (const site of reached) {
    const statement = table.statements[statementOf[site] ?? -1];
    if (statement !== undefined) statement.isReached = true;
  }
  const isGo = sites[0]?.function === undefined;
  return {
    sources: Object.fromEntries(table.sources),
    functions: table.functions,
    statements: table.statements,
    statementOf,
    paths: paths.map((path) => {
      const entries = path.split(' ').map(Number);
      return isGo && go ? go.pathOf(entries) : withStatements(entries, statementOf);
    }),
  };
}

/** The number of statements that a step in TypeScript has run within the first entries of its recorded path. */
export function statementsWithin(path: string, entries: number, { statementOf }: OwnCode): number | undefined {
  const first = path.split(' ', entries).map(Number);
  if (first.length < entries || first.includes(MARK.gap)) return undefined;
  return withStatements(first, statementOf).filter((entry) => siteOf(entry) >= 0).length;
}

/** In TypeScript a condition has an entry of its own, after that of its statement. The two become one. */
function withStatements(entries: readonly number[], statementOf: readonly number[]): number[] {
  const path: number[] = [];
  for (const entry of entries) {
    const statement = statementOf[siteOf(entry)] ?? -1;
    if (entry === MARK.switch || entry === MARK.gap) path.push(entry);
    if (statement < 0) continue;
    if (outcomeOf(entry) !== OUTCOME.none && path.at(-1) === entryOf(statement)) path.pop();
    path.push(entryOf(statement, outcomeOf(entry)));
  }
  return path;
}

/** The bundler adds a number to a name that another module has, too. */
function nameInSource(name: string, text: string): string {
  return /\d$/.test(name) && !text.includes(name) ? nameInSource(name.slice(0, -1), text) : name;
}
