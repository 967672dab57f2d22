import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findSandbox } from '../../../src/base/sandbox/find-sandbox.ts';
import { hasChromium } from '../../chromium.ts';
import { hasGo } from '../../go/has-go.ts';
import { draw } from './draw.ts';
import { PAGES, type Step, stepsOf } from './steps.ts';
import { Terminal } from './terminal.ts';

export const TUTORIAL = 'docs/tutorial.md';

const hasTools = hasGo() && hasChromium('the pages of the manual') && findSandbox().missing.length === 0;
export const stepsIn = (page: string, root = packagePath()) => stepsOf(readFileSync(join(root, page), 'utf8'));
const runs = ({ kind, options }: Step) => kind === 'console' || kind === 'picture:' || 'run' in options;

function excerpt(output: string, { from, to }: Step['options']): string[] {
  const lines = output === '' ? [] : output.split('\n');
  const find = (pattern: string, start: number) => {
    const found = lines.findIndex((line, index) => index >= start && new RegExp(pattern).test(line));
    expect(found, `no line matches ${pattern} in\n${output}`).not.toBe(-1);
    return found;
  };
  const start = from ? find(from, 0) : 0;
  const end = to ? find(to, start) + 1 : lines.length;
  return [...(start > 0 ? ['…'] : []), ...lines.slice(start, end), ...(end < lines.length ? ['…'] : [])];
}

/** Runs the commands of a `console` block, and returns the block with their output. */
async function transcript(terminal: Terminal, { source, body, options }: Step): Promise<string> {
  const lines = source.split('\n', 1);
  for (const command of body.match(/^\$ (.*\\\n)*.*/gm) ?? []) {
    const output = await terminal.type(command.slice('$ '.length), options.exit ? [Number(options.exit)] : undefined);
    lines.push(command, ...excerpt(output, options));
  }
  return [...lines, '```'].join('\n');
}

/** Does what a page says, and returns the page as it should read. */
async function follow(page: string, machine): Promise<string> {
  const terminal = new Terminal(machine);
  let [text, shown] = ['', ''];
  for (const step of stepsIn(page)) {
    const { kind, options, body } = step;
    if (kind === 'console') shown = await transcript(terminal, step);
    else if (kind === 'picture:') shown = await draw(terminal, packagePath(dirname(page), body), options);
    else if (kind === 'shows:') expect.soft(shown.replace(/^```.*/, '')).toMatch(new RegExp(body, 'm'));
    else if (kind === 'run:') await terminal.type(`set -e\n${body}`, [0]);
    else if (kind === 'diff') terminal.edit(body);
    else if (options.file) terminal.write(options.file, body);
    else if ('run' in options) for (const line of body.trimEnd().split(/(?<!\\)\n/)) await terminal.type(line);
    text += kind === 'console' ? shown : step.source;
  }
  return text;
}

export const PAGES_WITH_COMMANDS = PAGES.filter((page) => stepsIn(page).some(runs));

/** Defines a test for each of these pages. */
export function expectCurrentOutput(pages: readonly string[], machine): void {
  test.skipIf(!hasTools).each(pages)(
    '%s shows what the installed package prints; `npm run manual` updates it',
    async (page) => {
      await expect(await follow(page, machine)).toMatchFileSnapshot(packagePath(page));
    },
  );
}
