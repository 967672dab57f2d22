import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { writeWhole } from '../../base/write-whole.ts';

/**
 * Writes a folder's `grades.csv` once more for Excel, which garbles UTF-8 without a byte order mark. The table itself has no mark,
 * because programs would take it for a part of the first column's name. A table in ASCII needs no copy.
 */
export function writeExcelCopy(folder: string, table: string): void {
  const path = join(folder, 'grades-excel.csv');
  if (Buffer.byteLength(table) > table.length) writeWhole(path, `\ufeff${table}`, 0o644);
  else rmSync(path, { force: true });
}
