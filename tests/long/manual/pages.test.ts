import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { packagePath } from '../../../src/base/package-path.ts';
import { findSandbox } from '../../../src/sandbox/find-sandbox.ts';
import { hasChromium } from '../../chromium.ts';
import { sampled } from '../../gate.ts';
import { hasGo } from '../../go/has-go.ts';
import { installation } from '../../installation.ts';
import { draw } from './draw.ts';
import { isHandWritten, PAGES, type Step, stepsOf } from './steps.ts';
import { Terminal } from './terminal.ts';

const IN_GATE = ['docs/tutorial.md'];

const machine = installation();
const hasTools = hasGo() && hasChromium('the pages of the manual') && findSandbox().missing.length === 0;
const stepsIn = (page: string, root = packagePath()) => stepsOf(readFileSync(join(root, page), 'utf8'));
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
async function follow(page: string): Promise<string> {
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

beforeAll(machine.install);

test.skipIf(!hasTools).each(
  sampled(
    PAGES.filter((page) => stepsIn(page).some(runs)),
    (page) => IN_GATE.includes(page),
  ),
)('%s shows what the installed package prints; `npm run manual` updates it', async (page) => {
  await expect(await follow(page)).toMatchFileSnapshot(packagePath(page));
});

test('every block of output is generated', () => {
  const blocks = PAGES.flatMap((page) =>
    stepsIn(page)
      .filter(isHandWritten)
      .map(({ body }) => `${page}: ${body.split('\n', 1)}`),
  );
  expect(blocks, 'see tests/long/manual/README.md').toEqual([]);
});

test('every picture is drawn by a page', () => {
  const drawn = PAGES.flatMap((page) =>
    stepsIn(page).flatMap(({ kind, body }) => (kind === 'picture:' ? join(dirname(page), body) : [])),
  );
  const files = readdirSync(join(machine.installed, 'docs'), { recursive: true, encoding: 'utf8' });
  expect(files.filter((file) => /\.(png|jpe?g|gif|svg)$/.test(file) && !drawn.includes(join('docs', file)))).toEqual(
    [],
  );
});

// tests/tidy checks the headings that links name.
test('every link leads to a file of the installed package', () => {
  const dead = PAGES.flatMap((page) =>
    stepsIn(page, machine.installed)
      .filter(({ kind }) => kind === 'prose' || kind === 'picture:')
      .flatMap(({ source }) => [...source.matchAll(/\]\((?!\w+:)([^)#\s]+)/g)])
      .filter(([, file]) => !existsSync(join(machine.installed, dirname(page), file)))
      .map(([, file]) => `${page}: ${file}`),
  );
  expect(dead).toEqual([]);
});
