import { entryOf, MARK, OUTCOME, outcomeOf, siteOf } from '../../harness/nodes/variables/line-log.ts';
import type { RecordedCode } from '../../labs/lab-test/observed-run/run-record.ts';
import type { StackMap } from '../../submission/stack-map.ts';
import { GoStatements } from './go-statements.ts';
import type { OwnCode } from './own-code.ts';
import type { SourceFiles } from './source-files.ts';
import { StatementTable } from './statement-table.ts';

/** Finds the sites of a record in the student's files. Sites in other files are left out. */
export function findOwnCode({ sites, reached, paths }: RecordedCode, map: StackMap, files: SourceFiles): OwnCode {
  const table = new StatementTable();
  const go = new GoStatements(table);
  const statementOf = sites.map(({ frame, function: first, name }, site) => {
    const [place] = map.mapStack(frame).places;
    const source = place && files.at(place.file);
    if (place === undefined || source === undefined) return -1;
    const [file, line] = [source.name, place.line];
    table.sources.set(file, source.text);
    if (first === undefined) return go.add(site, { file, line }, name !== undefined);
    const own = { name: name === '' ? 'function' : (name ?? ''), file, firstLine: line, lastLine: line };
    const inFunction = table.functionOf(own, `${file} ${first}`);
    return name === undefined ? table.add(file, line, inFunction) : -1;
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
      return isGo ? go.pathOf(entries) : withStatements(entries, statementOf);
    }),
  };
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
