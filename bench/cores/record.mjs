// Loaded into `labs test` with `--import`. It writes the pieces of the command's work into the file that LABS_BENCH_PIECES names.
import { subscribe } from 'node:diagnostics_channel';
import { writeFileSync } from 'node:fs';

const pieces = [];
subscribe('labs:work', ({ result, ...piece }) => {
  pieces.push({ ...piece, isSurvey: result?.message?.outlook?.found !== undefined });
});
process.on('exit', () => {
  writeFileSync(process.env.LABS_BENCH_PIECES, JSON.stringify({ pieces, endMs: performance.now() }));
});
