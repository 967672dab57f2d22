import type { ClassEntry } from '../record/journal-record.ts';
import type { TimeContext } from '../tables/read-time.ts';
import { statedTime } from '../tables/stated-time.ts';
import type { Row, Table } from '../tables/table.ts';
import { valueIn } from './people-in-table.ts';

type Deadlines = Map<Row, NonNullable<ClassEntry['platformDeadline']> | null>;

/** The students' own deadlines in a platform's table; null for a row without one. Empty if the table cannot have any. */
export function platformDeadlines(table: Table, policy: TimeContext['policy']): Deadlines {
  if (table.kind === 'worksheet of Moodle') return ofMoodle(table);
  return table.kind === 'export of Gradescope' && table.column('lateness') >= 0
    ? ofGradescope(table, policy)
    : new Map();
}

/**
 * Moodle joins the parts of a status with " - ", or with line ends in old versions. The extension is the only part with a
 * date, in any language: "Extension granted until: Monday, 5 October 2026, 11:59 PM".
 */
const EXTENSION = /^(?:\D*[:：])?\s*(.*)$/;

function ofMoodle(table: Table): Deadlines {
  if (table.column('status') < 0 && table.column('deadline') < 0) return new Map();
  // An assignment with overrides has everybody's due date in a column.
  const hasOverrides = new Set(table.rows.map((row) => valueIn(table, row, 'deadline'))).size > 1;
  return new Map(
    table.rows.map((row) => {
      const parts = valueIn(table, row, 'status').split(/\s-(?:\s|$)|\n/);
      const [, extension = ''] =
        EXTENSION.exec(parts.findLast((part) => /\d{4}|\d:\d\d/.test(part))?.trim() ?? '') ?? [];
      const text = extension || valueIn(table, row, 'deadline');
      return [row, text === '' ? null : { time: statedTime(text), isCertain: extension !== '' || hasOverrides }];
    }),
  );
}

/** Gradescope rounds, so a due date that follows from its lateness may be off by this much. */
const ROUNDING_MS = 60_000;

/**
 * Gradescope counts lateness from each student's own due date. Less lateness than the config gives is an extension, or else
 * the assignment has another due date there. A student whose lateness agrees with the config rules that out.
 */
function ofGradescope(table: Table, policy: TimeContext['policy']): Deadlines {
  const dues = table.rows.map((row) => {
    const time = statedTime(valueIn(table, row, 'submitted_at'));
    const [, hours, minutes, seconds] = /^(\d+):(\d\d):(\d\d)$/.exec(valueIn(table, row, 'lateness')) ?? [];
    const lateMs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
    // The table has whole seconds, and the download has fractions.
    return { row, lateMs, dueMs: typeof time === 'number' ? time - lateMs + 999 : Number.NaN };
  });
  const isUsual = ({ lateMs, dueMs }: (typeof dues)[number]) =>
    lateMs > 0 && Math.abs(dueMs - Date.parse(policy?.deadline ?? '')) <= ROUNDING_MS;
  const isCertain = dues.some(isUsual);
  return new Map(
    dues.map((due) => [
      due.row,
      Number.isNaN(due.dueMs) || isUsual(due) ? null : { time: due.dueMs, isCertain, isLowerBound: due.lateMs === 0 },
    ]),
  );
}
