import { expect, test } from 'vitest';
import { pageText } from '../../src/cli/help/page-text.ts';
import { topicsFor } from '../../src/cli/help/run-help.ts';
import { topicsCalled } from '../../src/cli/help/topics.ts';
import { makeProgram } from '../../src/cli/main.ts';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

const help = (line: string, files = {}) => labs(['help', ...line.split(' ')], { cwd: folderWith(files) });
const titleOf = async (line: string, files = {}) => (await help(line, files)).stdout.split('\n', 1)[0];

test.each([
  ['typescript', '# Solutions in TypeScript'],
  ['Pull Requests', '# Gating pull requests'],
  ['sandbox', '# The sandbox'],
  ['docs/teaching/sandbox.md', '# The sandbox'],
  ['guide/go', '# Solutions in Go'],
  ['manual', '# The labs manual'],
  ['instructions', '# The labs'],
  ['raft', '# Raft (from part 2A)'],
  ['2B', '# Raft (from part 2A)'],
  ['3B --course 2026', '# Raft (from part 3A)'],
  ['export csv', 'Usage: labs export csv [options] <run>'],
])('labs help %s begins with "%s"', async (line, title) => {
  expect(await titleOf(line)).toBe(title);
});

test('the instructions are those of the config’s year, and a broken config hides no page', async () => {
  expect(await titleOf('raft', { 'grading.config.json': '{"version":1,"course":"2026"}' })).toContain('part 3A');
  expect(await titleOf('config', { 'grading.config.json': '{"version":' })).toBe('# Configuration');
});

test('labs help and labs help COMMAND show what --help shows, and labs docs shows the index', async () => {
  expect(await labs(['help'])).toEqual(await labs(['--help']));
  expect(await labs(['help', 'test'])).toEqual(await labs(['test', '--help']));
  expect(await labs(['docs'])).toEqual(await labs(['help', 'manual']));
});

test('a command comes before the pages of the same name, which are listed', async () => {
  expect((await help('go')).stdout).toMatch(
    /^Usage: labs go [\s\S]*labs help guide\/go .*\n.*labs help reference\/go /,
  );
});

test('other words list the pages that mention them, with a page that has them in a heading first', async () => {
  const { exitCode, stdout } = await help('late days');
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/^These pages mention 'late days':\n {2}labs help teaching\/term +# Grading a term\n/);
  expect(stdout).toContain('labs help rosters');
  expect(stdout).not.toContain('labs help debugging');
});

test('a word that no page has is refused, even if it is a path or a pattern', async () => {
  expect(await help('debuging')).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("mean 'debugging'?") });
  for (const word of ['../package.json', '.*(', '']) expect((await help(word)).exitCode, word).toBe(2);
});

test('every page is reached by its name, and shows no markup', () => {
  const topics = topicsFor(makeProgram());
  for (const topic of topics) {
    expect(topicsCalled(topics, topic.name)[0]).toBe(topic);
    expect(pageText(topic, topics, 80), topic.name).not.toMatch(/```|<!--|\]\(\S+\.md|^\| /m);
  }
});

test('a page is laid out for the window', () => {
  const markdown = [
    '# Title\n',
    'A **bold** _word_, `a_b_c`, [a page](go.md#how-your-code-runs) and',
    '[a site](https://example.com).\n',
    '- One item that is longer than a line of\n  the window.\n- Another.\n',
    '```sh run\nlabs test   # [not](a link)\n\nlabs explain\n```\n',
    '| a | b |\n| --- | --- |\n| `x\\|y` | short |\n',
    '| to | set |\n| --- | --- |\n| fail on all data races | a key with a very long name |',
  ].join('\n');
  const page = { name: 'example', path: 'docs/guide/ui.md', title: 'Title', markdown };
  expect(pageText(page, topicsFor(makeProgram()), 40)).toMatchInlineSnapshot(`
    "# Title

    A bold word, \`a_b_c\`, a page [guide/go]
    and a site (https://example.com).

    - One item that is longer than a line of
      the window.
    - Another.

        labs test   # [not](a link)

        labs explain

    a      b
    \`x|y\`  short

    fail on all data races
        set: a key with a very long name

    To follow a [link], run \`labs help LINK\`."
  `);
});
