import { spawn, spawnSync } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { folderWith, folderWithLabs } from './labs.ts';

export const pathOf = (program: string) =>
  spawnSync('sh', ['-c', `command -v ${program}`], { encoding: 'utf8' }).stdout.trim();

export const HAS_TERMINAL = process.platform === 'linux' && pathOf('script') !== '';

/** Runs a command in a real terminal, which util-linux's `script` provides. */
export function inTerminal(command: string, { columns = 80, rows = 50, cwd = packagePath(), env = {} } = {}) {
  const child = spawn('script', ['-qec', `stty cols ${columns} rows ${rows}; exec ${command}`, '/dev/null'], {
    cwd,
    env: {
      HOME: folderWith({}),
      TERM: 'xterm',
      PAGER: '',
      LABS_NO_BACKGROUND: '1',
      ...env,
      // A person sits at this terminal, also where the tests run in CI.
      CI: undefined,
      PATH: `${folderWithLabs()}:${process.env.PATH}`,
    },
  });
  onTestFinished(() => void child.kill());
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text) => {
    output += text;
  });
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
  return {
    ended,
    raw: () => output,
    type: (keys: string) => child.stdin.write(keys),
    /** Waits for a text, and returns all output since the last wait. */
    async sees(text: string): Promise<string> {
      await expect.poll(() => stripVTControlCharacters(output)).toContain(text);
      const seen = stripVTControlCharacters(output);
      output = seen.slice(seen.indexOf(text) + text.length);
      return seen;
    },
    /** The lines that are left at the end, without what a spinner has erased. */
    async screen(): Promise<string[]> {
      await ended;
      return linesLeft(output).map((line) => stripVTControlCharacters(line));
    },
  };
}

/** A terminal of 80 by 24 with this run's caches. */
export function smallTerminal(command: string, cwd: string) {
  return inTerminal(command, { cwd, rows: 24, env: { ...process.env, TERM: 'xterm' } });
}

/** The lines that a terminal shows after some output, with their colours. */
export function linesLeft(output: string): string[] {
  const lines: string[] = [];
  for (const line of output.split('\r\n')) {
    // A spinner of several lines moves up to erase them.
    lines.length -= line.split('\u001B[1A').length - 1;
    lines.push(line.split(/\[[02]K/).at(-1) ?? '');
  }
  return lines;
}
