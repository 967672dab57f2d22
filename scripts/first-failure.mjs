import { runCells } from '../dist/execution/run-cells.js';
import { VERDICTS } from '../dist/report/points.js';

/** Runs cells until one fails, and returns its result. A run without a verdict catches nothing. */
export async function firstFailure(options) {
  // A bug that only gets advice is found, too.
  const strict = options.cells.map((cell) => ({ ...cell, variation: { ...cell.variation, checks: 'strict' } }));
  for (let cells = strict; cells.length > 0; ) {
    const results = await runCells({ ...options, cells, bail: true });
    const failed = results.find(({ run }) => run.failure !== null && VERDICTS[run.status] === 'failed');
    if (failed !== undefined) return failed;
    cells = results.filter(({ run }) => run.status === 'skipped').map(({ cell }) => cell);
  }
  return undefined;
}
