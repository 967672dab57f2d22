import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EXIT } from '../../src/base/exit-code.ts';
import { packagePath } from '../../src/base/package-path.ts';
import { labsCommand } from '../../src/cli/labs-command.ts';
import { labs } from '../cli/in-process.ts';
import { folderWith } from '../cli/labs.ts';

/**
 * The output as every reader sees it: without the real time, and without the line `●`, which needs the reference solutions
 * and a fast machine.
 */
function asQuoted(output: string, cwd: string): string {
  return output
    .replaceAll(`${labsCommand(cwd)} `, 'labs ')
    .replace(/(?<= points) +[\d.]+ s$/m, '')
    .replace(/^●.*\n/m, '');
}

/** A reader's terminal: it keeps its folder from one block of the page to the next. */
class Terminal {
  #cwd = folderWith({});

  /** Types a line, which may end with a comment. */
  async type(line: string): Promise<{ exitCode: number; output: string }> {
    const [program, ...words] = line.replace(/ +#.*/, '').split(' ');
    if (program === 'cd') {
      this.#cwd = join(this.#cwd, ...words);
      return { exitCode: 0, output: '' };
    }
    expect(program).toBe('labs');
    const { exitCode, stdout, stderr } = await labs(words, { cwd: this.#cwd });
    return { exitCode, output: asQuoted(stdout + stderr, this.#cwd) };
  }

  /** Makes the change of a diff with one changed line. */
  edit(diff: string): void {
    const [, file = '', before = '', after = ''] = /^--- (.*)\n(?: .*\n)*-(.*)\n\+(.*)\n/.exec(diff) ?? [];
    const code = readFileSync(join(this.#cwd, file), 'utf8');
    expect(code).toContain(before);
    writeFileSync(join(this.#cwd, file), code.replace(before, after));
  }
}

/** Carries out a block, and returns it as it should read. `console` shows a command's output; `sh` only has to be accepted. */
async function follow(terminal: Terminal, language: string, block: string): Promise<string> {
  const lines = block.trimEnd().split('\n');
  if (language === 'console') {
    const [command = ''] = lines;
    return `${command}\n${(await terminal.type(command.slice('$ '.length))).output.replaceAll(/^\n+|\s+$/g, '')}\n`;
  }
  if (language === 'diff') terminal.edit(block);
  if (language !== 'sh') return block;
  for (const line of lines) {
    const { exitCode, output } = await terminal.type(line);
    expect(exitCode, `${line}\n${output}`).toBeLessThan(EXIT.usage);
  }
  return block;
}

test('the commands of the tutorial print what it shows; `npm run manual` updates it', async () => {
  const path = packagePath('docs', 'tutorial.md');
  const terminal = new Terminal();
  let page = '';
  for (const piece of readFileSync(path, 'utf8').split(/(^```\w+\n.*?^```$)/ms)) {
    const [, language, block = ''] = /^```(\w+)\n(.*)```$/s.exec(piece) ?? [];
    page += language === undefined ? piece : `\`\`\`${language}\n${await follow(terminal, language, block)}\`\`\``;
  }
  // An update must not turn the tutorial into one whose bug is never found, or never fixed.
  expect(page).toMatch(/^FAIL .*^✗ .*^```diff.*100 of 100 seeds/ms);
  expect(page).not.toMatch(/^error: /m);
  await expect(page).toMatchFileSnapshot(path);
});

test('the READMEs and the guide quote a real failure; `npm run manual` updates them', async () => {
  const cwd = folderWith({});
  const { stdout } = await labs(['demo', 'R21', '--no-open'], { cwd });
  const paragraphs = asQuoted(stdout, cwd)
    .replaceAll(/ --(submission|course) \S+/g, '')
    .split('\n\n');
  const quotes: Record<string, string | undefined> = {
    failure: paragraphs.find((text) => text.startsWith('FAIL ')),
    explanation: paragraphs.find((text) => /^✗ .*^→ /ms.test(text)),
  };
  expect(Object.values(quotes)).not.toContain(undefined);
  const QUOTE = /(<!-- npm run manual: (\w+) -->\n```text\n).*?(?=\n```)/gs;
  for (const path of ['README.md', 'README.zh.md', 'docs/guide/debugging.md'].map((page) => packagePath(page))) {
    const page = readFileSync(path, 'utf8');
    expect(page.match(QUOTE), path).toHaveLength(2);
    await expect(page.replaceAll(QUOTE, (_, head, name) => head + quotes[name])).toMatchFileSnapshot(path);
  }
});
