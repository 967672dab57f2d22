// npm run bench -- [--smallest] [name…] measures every figure in the documentation. The words after `system-bugs` or
// `search` choose its bugs, those after `bugs`, `edit-loop`, `go-test` or `ports` its folders, and those after `races` its mode.
import { BENCHMARKS } from './benchmarks.mjs';

// A benchmark measures real runs, in the processes of its command. `edit-loop` measures the cache and the background process.
process.env.LABS_NO_CACHE = '1';
process.env.LABS_NO_BACKGROUND = '1';
process.env.LABS_NO_ORIGINALS = '1';

const names = process.argv.slice(2).filter((word) => word !== '--smallest');
const last = names.findIndex((name) => /^(bugs|edit-loop|system-bugs|go-test|ports|search|races)$/.test(name));
const words = last < 0 ? [] : names.splice(last + 1);
for (const name of names.length > 0 ? names : BENCHMARKS) {
  if (!BENCHMARKS.includes(name)) {
    console.error(`there is no benchmark '${name}'; known: ${BENCHMARKS.join(', ')}`);
    process.exit(2);
  }
  console.log(`# ${name}`);
  const { run } = await import(`./${name}.mjs`);
  await run(words);
}
