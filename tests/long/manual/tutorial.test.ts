import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EXIT } from '../../../src/base/exit-code.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { labsCommand } from '../../../src/cli/labs-command.ts';
import { labs } from '../../cli/in-process.ts';
import { folderWith } from '../../cli/labs.ts';
import { changedReference } from '../../go/changed-reference.ts';
import { hasGo } from '../../go/has-go.ts';
import { buggyReference, commitsOldTerms } from '../../scenario/search/buggy.ts';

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
  expect(page).toMatch(/^error: .*^✗ .*^```diff.*--seeds 100\n.*^1 passed, 0 failed/ms);
  expect(page.match(/^error: .*/gm)).toEqual([expect.stringContaining('not linearizable')]);
  await expect(page).toMatchFileSnapshot(path);
});

/** Puts outputs into the blocks that a page has for them. */
async function expectQuotes(page: string, quotes: Record<string, string | undefined>) {
  const QUOTE = /(<!-- npm run manual: (\w+) -->\n```text\n).*?(?=\n```)/gs;
  const text = readFileSync(packagePath(page), 'utf8');
  expect(Object.values(quotes)).not.toContain(undefined);
  expect(text.match(QUOTE), page).toHaveLength(Object.keys(quotes).length);
  await expect(text.replaceAll(QUOTE, (_, head, name) => head + quotes[name])).toMatchFileSnapshot(packagePath(page));
}

test('the guide quotes a real failure; `npm run manual` updates it', async () => {
  const cwd = buggyReference(commitsOldTerms);
  const paragraphOf = async (command: string, pattern: RegExp) => {
    const { stdout } = await labs([command, '3C/figure-8-commit@1v5', '--course', '2026'], { cwd });
    const paragraphs = asQuoted(stdout, cwd).replaceAll(' --course 2026', '').trimEnd().split('\n\n');
    return paragraphs.filter((text) => pattern.test(text)).join('\n\n');
  };
  await expectQuotes('docs/guide/debugging.md', {
    failure: await paragraphOf('replay', /^FAIL /),
    explanation: await paragraphOf('explain', /./),
  });
});

test.skipIf(!hasGo())(
  'the READMEs quote a real report, with the faulty line; `npm run manual` updates them',
  async () => {
    const faulty = 'if n > rf.commitIndex {';
    const cwd = changedReference({
      'raft/replication.go': ['if n > rf.commitIndex && rf.log.term(n) == rf.currentTerm {', faulty],
    });
    const { stdout } = await labs(['test', '2C/figure-8-commit', '--seeds', '1'], { cwd });
    const report = asQuoted(stdout, cwd).split('\n\n').slice(-2).join('\n\n').trimEnd();
    expect(report).toContain(`│ ${faulty}`);
    for (const page of ['README.md', 'README.zh.md']) await expectQuotes(page, { report });
  },
);
