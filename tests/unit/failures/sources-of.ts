import { GoStatements } from '../../../src/failures/own-code/go-statements.ts';
import { ParsedCode } from '../../../src/failures/own-code/parsed-code.ts';
import { StatementTable } from '../../../src/failures/own-code/statement-table.ts';
import { SlicedRun } from '../../../src/failures/slice/sliced-run.ts';
import { Program } from '../../../src/failures/source/program.ts';
import { entryOf } from '../../../src/harness/nodes/variables/line-log.ts';

/** A server's run of some Go. Each step is a goroutine, the lines that it ran, and any further facts. Line n is site n - 1. */
export function sourcesOf(source, turns, file = 'raft.go') {
  const table = new StatementTable();
  table.sources.set(file, source);
  const program = new Program(table.sources);
  const go = new GoStatements(table, program);
  const statementOf = source.split('\n').map((_, site) => go.add(site, { file, line: site + 1 }, false));
  const paths = turns.map(([, lines]) => go.pathOf(lines.map((each) => entryOf(each - 1))));
  const steps = turns.map(([goroutine, , facts], ran) => ({
    event: ran + 1,
    atMs: ran,
    node: 0,
    told: ran === 0 ? 'boot' : 'timer',
    ran,
    goroutines: [goroutine],
    ...facts,
  }));
  const { functions, statements } = table;
  for (const statement of statements) statement.isReached = true;
  const record = { nodes: [{ name: 'server 0' }], steps, messages: [], texts: [], code: { paths: [] } };
  const code = { sources: { [file]: source }, functions, statements, statementOf, paths };
  return new SlicedRun(record, new ParsedCode({ code, program }, record)).sources;
}
