import { type Screen, SMALLEST_WINDOW } from '../../base/fit-screen.ts';
import { windowColumns } from '../../base/window-columns.ts';
import { layOut } from '../../base/wrap-text.ts';

/** The rows of `next:` and `or:`, or of the address of a page. */
const FOOT_ROWS = 2;
/** Longer first lines scroll away, so that the explanation keeps room for its proof. */
const HEAD_ROWS_MAX = 8;

/** The part of the window that some first and last lines and the shell's prompt leave free. */
export function screenAbove(foot: readonly string[], isWhole: boolean, head: readonly string[] = []): Screen {
  const columns = windowColumns();
  const height = Math.max(SMALLEST_WINDOW.rows, (columns && process.stdout.rows) || 0);
  const taken = Math.max(FOOT_ROWS, layOut(foot.join('\n'), columns).split('\n').length) + 1;
  const headRows = Math.min(HEAD_ROWS_MAX, head.flatMap((line) => layOut(line, columns).split('\n')).length);
  return { rows: isWhole ? Number.POSITIVE_INFINITY : height - taken - headRows, columns };
}
