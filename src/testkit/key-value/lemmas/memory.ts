import { cause } from '../../../failures/obligations/key-event.ts';
import type { Obligation } from '../../../failures/obligations/obligation.ts';
import { fieldsOf, type Variable } from '../../../failures/own-code/variable.ts';
import { requestsOf } from '../../../failures/record/requests.ts';
import type { Trail } from '../../../failures/trail/trail.ts';
import { showPath } from '../../../harness/nodes/variables/value.ts';

/** The room that a number or an entry of a table takes. */
const ENTRY_BYTES = 16;

/** The single server frees its memory. The step is the last write to the largest element of its largest table, other than that of the keys. */
export const freesMemory: Obligation<Trail> = ({ run, code, question }) => {
  const last = requestsOf(run).at(-1);
  if (!code || !last || question.observation?.kind !== 'server-grows') return undefined;
  const tables = fieldsOf(code.variables.at(last.to, question.event))
    .filter(([, { parts }]) => parts?.size)
    .map(([path, table]) => ({ path, table, bytes: bytesOf(table) }))
    .sort((a, b) => b.bytes - a.bytes);
  const keys = [...new Set(requestsOf(run).map(({ key }) => `[${JSON.stringify(key)}]`))];
  const grown = tables.find((each) => !keys.some((key) => each.table.parts?.has(key))) ?? tables[0];
  const { path, table, bytes = 0 } = grown ?? {};
  const parts = [...(table?.parts?.values() ?? [])];
  const largest = parts.sort((a, b) => bytesOf(a) - bytesOf(b)).at(-1);
  if (path === undefined || largest === undefined) return undefined;
  const { event, site } = largest.writer;
  return [
    cause(run, event, { kind: 'grows-table', variable: showPath(path), elements: parts.length, bytes }, { site }),
  ];
};

/** The text of a long string ends with its length. */
function bytesOf({ text, parts }: Variable): number {
  const own = Number(/\(length (\d+)\)$/.exec(text)?.[1] ?? Math.max(ENTRY_BYTES, text.length));
  return [...(parts?.values() ?? [])].reduce((sum, part) => sum + bytesOf(part), own);
}
