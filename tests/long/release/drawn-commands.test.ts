import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { RandomStream } from '../../../src/base/random.ts';
import { findToolchain } from '../../../src/languages/go/build/toolchain.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { drawCommand, drawModule } from '../../go/draw-go-test.ts';
import { hasGo } from '../../go/has-go.ts';

const FIRST_SEED = Number(process.env.LABS_COMMAND_SEED ?? 1);
const MODULES = Number(process.env.LABS_COMMAND_MODULES ?? 8);
const [FOLDERS_MAX, COMMANDS] = [4, 5];

/** The results of a command, and the order in which the functions began. */
function resultsOf(json: string) {
  const events = json.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line)] : []));
  const named = (actions: RegExp, tests: RegExp) =>
    events
      .filter(({ Action, Test = '' }) => actions.test(Action) && tests.test(Test))
      .map(({ Package, Test = '', Action }) => `${Package} ${Test} ${Action}`);
  return { results: named(/^(pass|fail|skip)/, /^/).sort(), order: named(/run/, /^[^/]+$/) };
}

test.skipIf(!hasGo()).each(Array.from({ length: MODULES }, (_, index) => FIRST_SEED + index))(
  'a drawn module and drawn command lines give the results of go test (seed %i)',
  async (seed) => {
    const random = new RandomStream(String(seed), 'commands');
    const { files, folders } = drawModule(random, FOLDERS_MAX);
    const cwd = folderWith(files);
    for (let count = 0; count < COMMANDS; count++) {
      const args = drawCommand(random, folders);
      const env = findToolchain().environment;
      const real = spawnSync('go', ['test', '-p=1', ...args], { cwd, env, encoding: 'utf8' });
      const { stdout, stderr, exitCode } = await labs(['go', 'test', '-jobs=1', ...args], { cwd });
      expect.soft({ exitCode, ...resultsOf(stdout) }, `${args.join(' ')}\n${stderr}`).toEqual({
        exitCode: real.status,
        ...resultsOf(real.stdout),
      });
    }
  },
);
