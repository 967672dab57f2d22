import { expect, test } from 'vitest';
import { pageText, topicsFor } from '../../src/cli/help/run-help.ts';
import { makeProgram } from '../../src/cli/main.ts';
import { fromGoTest } from '../../src/cli/test/go-flags.ts';
import { topicsCalled } from '../../src/report/manual/topics.ts';
import { allCommands, wordsOf } from '../manual/commands.ts';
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
  ['upgrading', '# Changelog'],
  ['changelog', '# Changelog'],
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

test('a bare labs fits a screen, has the commands of all three users, and is still an error', async () => {
  const { exitCode, stderr } = await labs([]);
  expect(exitCode).toBe(2);
  expect(stderr).toMatch(/labs test 2A .*labs grade .*labs ci /s);
  expect(stderr.split('\n').length).toBeLessThanOrEqual(24);
  expect(stderr).not.toMatch(/.{81}/);
  expect(await labs(['-h'])).toMatchObject({ exitCode: 0, stdout: stderr });
});

test('-h fits a screen, and --help has every option', async () => {
  for (const command of allCommands()) {
    const words = wordsOf(command).split(' ').slice(1);
    const [short, whole] = [await labs([...words, '-h']), await labs([...words, '--help'])];
    expect.soft(short.stdout.split('\n').length, words.join(' ')).toBeLessThanOrEqual(24);
    expect(command.options.filter(({ hidden, flags }) => !hidden && !whole.stdout.includes(flags))).toEqual([]);
  }
});

test.each([
  ['2B --seeds 3', '`labs test 2B --seeds 3`'],
  ['raft/log', '`labs test raft/log`'],
  ['TestBackup2B', '`labs test TestBackup2B`'],
  ['run 2B', '`labs test 2B`'],
  ['watch 2B', '`labs test 2B --watch`'],
  ['test raft.ts', '`labs test raft`'],
  ['test src/kvraft/server.go', '`labs test kvraft`'],
  ['test backup', 'the test 2B/backup?'],
  ['test 2A/backup', 'the test 2B/backup?'],
  ['test notes.ts', '`labs test`'],
  ['grade class --seeds 2', 'grade.seeds'],
  ['test 2B -json', "unknown option '--json'"],
])('labs %s is refused with %s', async (line, advice) => {
  expect(await labs(line.split(' '))).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(advice) });
});

test('-w, -j and -t mean what they mean in other test runners', () => {
  const command = makeProgram().commands.find((each) => each.name() === 'test');
  command.parseOptions(fromGoTest(['-w', '-j4', '-t', 'backup']));
  expect(command.opts()).toMatchObject({ watch: true, jobs: '4', test: 'backup' });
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

test.each([
  ['schedule', 'which-tests-run'],
  ['search', 'which-tests-run'],
  ['reference/search.md', 'which-tests-run'],
  ['stricter-tests', 'which-tests-run'],
  ['course-tests', 'which-tests-run'],
  ['guide/rare-bugs', 'which-tests-run'],
  ['go-commands', 'guide/go'],
  ['specifications', 'lab'],
  ['base', 'pull-requests'],
  ['native-machine', 'machines'],
  ['planted-bugs', 'install'],
  ['reference-solutions', 'install'],
  ['architecture', 'install'],
  ['the marking', 'points'],
])('%s is no page, and the search leads to %s first', async (words, name) => {
  const [heading, first] = (await help(words)).stdout.split('\n');
  expect(heading).toBe(`These pages mention '${words}':`);
  expect(first).toContain(`labs help ${name} `);
});

test('the pages for contributors are no topics, even in a clone', () => {
  expect(topicsFor(makeProgram()).filter(({ path }) => path.includes('internals'))).toEqual([]);
});

test('a word that no page has is refused, even if it is a path or a pattern', async () => {
  expect(await help('debuging')).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("mean 'debugging'?") });
  for (const word of ['../package.json', '.*(', '', '-']) expect((await help(word)).exitCode, word).toBe(2);
});

test('every page is reached by its name, and shows no markup', () => {
  const topics = topicsFor(makeProgram());
  for (const topic of topics) {
    expect(topicsCalled(topics, topic.name)[0]).toBe(topic);
    expect(pageText(topic, topics, 80), topic.name).not.toMatch(/```|<!--|\]\(\S+\.md|^\| /m);
  }
});

test('a link in the instructions of a lecturer’s lab names a file in that lab’s folder', async () => {
  const cwd = folderWith({});
  await labs(['init', '.', '--example-lab'], { cwd });
  const { stdout } = await labs(['help', 'pb'], { cwd });
  expect(stdout).toMatch(/lab\.ts\s+\(\S+\/pb\/lab\.ts\)/);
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
