// Times `labs test` and `labs grade` for the solutions of the example labs, in TypeScript and in Go.
// The words choose among pb, gset, test and grade. ROUNDS is the number of measurements, of which the median counts.
// Each measurement follows an edit, so it includes a build, but not that of Go's library.
import { appendFileSync, cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';
import { folderFor } from '../src/runner/submission/languages.ts';
import { median } from './median.mjs';
import { sized } from './sized.mjs';
import { LABS, timeCommand } from './time-command.mjs';

const ROUNDS = Number(process.env.ROUNDS) || sized(3, 1);
const EXAMPLES = packagePath('templates', 'lab');
const LANGUAGES = ['typescript', 'go'];
/** The folder of each lab's config, and its quickest part. */
const LAB_FACTS = { pb: { folder: '.', quickest: 'views' }, gset: { folder: 'gset', quickest: 'cost' } };
const COMMANDS = {
  test: (work, part = 'all') => ['test', part, '--submission', join(work, 'class', 'student')],
  grade: (work, part) => ['grade', join(work, 'class'), '--out', join(work, 'out'), ...(part ? ['--parts', part] : [])],
};

async function cpuSeconds(root, { lab, command, language, part }) {
  const work = join(root, 'work');
  const code = join(work, 'class', 'student');
  rmSync(work, { recursive: true, force: true });
  cpSync(join(folderFor(join(EXAMPLES, lab), language), 'solution'), code, { recursive: true });
  const sources = language === 'go' ? join(code, lab) : code;
  appendFileSync(join(sources, readdirSync(sources)[0]), `// ${Date.now()}\n`);
  const words = [...COMMANDS[command](work, part), '--config', 'grading.config.json', '--jobs', '1'];
  const cwd = join(root, 'course', LAB_FACTS[lab].folder);
  const { exitCode, lines, stderr, cpuS } = await timeCommand([...LABS, ...words], { cwd });
  if (exitCode !== 0) throw new Error(`labs ${words.join(' ')}: ${lines.join('\n')}\n${stderr}`);
  return cpuS;
}

async function compare(root, lab, command) {
  const { quickest } = LAB_FACTS[lab];
  await cpuSeconds(root, { lab, command, language: 'go', part: quickest });
  const times = LANGUAGES.map(() => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [place, language] of LANGUAGES.entries())
      times[place].push(await cpuSeconds(root, { lab, command, language, part: sized(undefined, quickest) }));
  }
  const [typescript, go] = times.map(median);
  return `TypeScript ${typescript.toFixed(1)} s, Go ${go.toFixed(1)} s of CPU time: ${(go / typescript).toFixed(2)} times`;
}

export async function run(words) {
  const chosen = (table) => {
    const named = Object.keys(table).filter((name) => words.includes(name));
    return named.length > 0 ? named : Object.keys(table);
  };
  const root = mkdtempSync(join(tmpdir(), 'labs-bench-'));
  // Grading would first try the staff's solutions, in both languages.
  cpSync(EXAMPLES, join(root, 'course'), { recursive: true, filter: (path) => !path.endsWith('solution') });
  try {
    for (const lab of chosen(LAB_FACTS)) {
      for (const command of chosen(COMMANDS))
        console.log(`${lab}, labs ${command}: ${await compare(root, lab, command)}`);
    }
  } finally {
    rmSync(root, { recursive: true });
  }
}
