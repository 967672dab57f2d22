// npm run bench -- vitest [PART…] measures parts of the reference in Vitest and in `labs test`, which take turns, on Linux.
import { appendFileSync, cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { wholeNumber } from '../scripts/whole-number.mjs';
import { EXIT, LabsError } from '../src/base/errors.ts';
import { packagePath } from '../src/base/package-path.ts';
import { temporaryFolder } from '../src/base/temporary-folder.ts';
import { writeWorkspace } from '../src/class/workspaces/write-workspace.ts';
import { median } from './median.mjs';
import { sized } from './sized.mjs';
import { LABS, timeCommand } from './time-command.mjs';

const VITEST = [process.execPath, packagePath('node_modules', 'vitest', 'vitest.mjs')];

export async function run(words) {
  await new Command('npm run bench -- vitest')
    .argument('[part...]', 'parts of 2022', sized(['2A', '2B', '3A'], ['2A']))
    .option('--rounds <n>', 'measurements of each command', wholeNumber(1), sized(3, 1))
    .exitOverride(({ exitCode }) => process.exit(exitCode && EXIT.usage))
    .action(benchmark)
    .parseAsync(words, { from: 'user' });
}

async function benchmark(parts, { rounds }) {
  const workspace = solvedWorkspace();
  for (const part of parts) {
    const pairs = [];
    while (pairs.length < rounds) {
      const own = await timeAfterEdit([...LABS, 'test', part], workspace);
      pairs.push([await timeAfterEdit([...VITEST, 'run', '-t', `^${part} `], workspace), own]);
    }
    const compared = (key) => {
      const [inVitest, own] = [0, 1].map((side) => median(pairs.map((pair) => pair[side][key])).toFixed(1));
      return `${inVitest} s against ${own} s, ratio ${median(pairs.map(([a, b]) => a[key] / b[key])).toFixed(2)}`;
    };
    console.log(`${part} in Vitest and in labs test: real time ${compared('realS')}; CPU time ${compared('cpuS')}`);
  }
}

async function timeAfterEdit(words, cwd) {
  appendFileSync(join(cwd, 'raft.ts'), `Object.assign(globalThis, { edit${Date.now()}: true });\n`);
  const timed = await timeCommand(words, { cwd });
  if (timed.exitCode !== EXIT.passed)
    throw new LabsError('bad-subject', `${words.join(' ')} exits with ${timed.exitCode}:\n${timed.stderr}`);
  return timed;
}

/** A new workspace with the reference, and with the packages of this clone in place of an installation. */
function solvedWorkspace() {
  const workspace = temporaryFolder('labs-');
  writeWorkspace(workspace);
  cpSync(packagePath('reference', 'labs'), workspace, { recursive: true });
  // Vitest would compile a linked package, unlike an installed one.
  const installed = join(workspace, 'node_modules', 'labs-6824');
  for (const path of ['package.json', 'dist/api'])
    cpSync(packagePath(path), join(installed, path), { recursive: true });
  symlinkSync(packagePath('dist', 'program'), join(installed, 'dist', 'program'));
  symlinkSync(packagePath('node_modules', 'vitest'), join(workspace, 'node_modules', 'vitest'));
  return workspace;
}
