// npm run bench -- [--smallest] NAME [WORD…] runs a benchmark. README.md describes them.
import { EXIT, LabsError } from '../src/base/errors.ts';
import { printError } from '../src/cli/print-error.ts';
import { BENCHMARKS } from './benchmarks.mjs';

// A benchmark measures real runs, in the processes of its command. `edit-loop` measures the cache and the background process.
process.env.LABS_NO_CACHE = '1';
process.env.LABS_NO_BACKGROUND = '1';
process.env.LABS_NO_ORIGINALS = '1';

const [name, ...words] = process.argv.slice(2).filter((word) => word !== '--smallest');
if (!BENCHMARKS.includes(name)) {
  const problem = name === undefined ? 'name a benchmark' : `there is no benchmark '${name}'`;
  console.error(`${problem}; known: ${BENCHMARKS.join(', ')}`);
  process.exit(EXIT.usage);
}
console.log(`# ${name}`);
const { run } = await import(`./${name}.mjs`);
await run(words).catch((error) => {
  if (!(error instanceof LabsError)) throw error;
  process.exit(printError(error));
});
