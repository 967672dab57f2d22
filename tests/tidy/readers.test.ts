import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';

/** A page as its reader sees it, without the comments that generate its output, and without one section. */
function shownText(page: string, exceptSection?: string): string {
  return readFileSync(packagePath('docs', page), 'utf8')
    .replaceAll(/<!--.*?-->/gs, '')
    .split(/^(?=## )/m)
    .filter((section) => !section.startsWith(`## ${exceptSection}\n`))
    .join('')
    .replaceAll(/\s+/g, ' ');
}

describe('a reader who writes TypeScript never meets Go', () => {
  const PAGES_OF_GO = 'go|go\\.zh|go-test|concurrency|machines|own-tests|tutorial';
  const WORDS_OF_GO = [
    /\bGo\b|\bgo (test|mod)\b|\.go\b|--go\b/g,
    /\b(golang|goroutines?|handouts?|originals|our versions?|real[ -]clock|WebAssembly(?!`)|native(ly)?|data races?)\b/gi,
    /(?<!state |[\w.]-|\w\.)\bmachines?\b(?!\.\w)/gi,
    new RegExp(`[(/](${PAGES_OF_GO})\\.md`, 'g'),
  ];
  const goIn = (text: string): string[] => WORDS_OF_GO.flatMap((word) => text.match(word) ?? []);

  it.each([
    ['In Go, add --machine to `go test`.', ['Go', 'go test', 'machine']],
    ['rsm.go:69 has [a gap](concurrency.md#pauses)', ['.go', '(concurrency.md']],
    ['Our version uses the real clock.', ['Our version', 'real clock']],
    ['Calls go to the state machine in shard-machine.ts, as this.machine.held shows.', []],
  ])('finds the words of Go in "%s"', (text, words) => {
    expect(goIn(text)).toEqual(words);
  });

  const GUIDES = 'running-tests report debugging prints ui scenarios pull-requests typescript'.split(' ');
  it.each([
    ...GUIDES.map((name) => `guide/${name}.md`),
    ...['node', 'scenarios'].map((name) => `reference/${name}.md`),
    'troubleshooting.md',
    'tutorial-typescript.md',
  ])('in %s', (page) => {
    expect(goIn(shownText(page)), 'move it to docs/guide/go.md').toEqual([]);
  });

  it.each(['README.md', 'install.md', 'reference/which-tests-run.md'])('in %s, except for one section', (page) => {
    expect(goIn(shownText(page, 'If you use Go'))).toEqual([]);
  });
});

describe('a user needs only the archive', () => {
  const PAGES = readdirSync(packagePath('docs'), { recursive: true, encoding: 'utf8' }).filter(
    (page) => page.endsWith('.md') && !page.startsWith('internals'),
  );
  const { files }: { files: string[] } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
  const ships = (path: string): boolean => files.some((each) => `${path}/`.startsWith(`${each}/`));

  /** Mentions of a clone, and of the repository's files that the archive lacks. A student's own `src/raft.ts` is not among them. */
  function detoursIn(text: string): string[] {
    const paths: string[] = text.match(/\b(src|tests|bench|scripts|packages|reference)\/[\w./-]*\w/g) ?? [];
    const absent = paths.filter((path) => existsSync(packagePath(path)) && !ships(path));
    return [...(text.match(/\b(in|from) a clone\b/gi) ?? []), ...absent];
  }

  it('finds a clone and a file that does not ship', () => {
    const text = '`src/labs/README.md` in a clone, unlike src/raft.ts and reference/systems/README.md';
    expect(detoursIn(text)).toEqual(['in a clone', 'src/labs/README.md']);
  });

  it('no page for users links to a page for contributors', () => {
    expect(files).toContain('!docs/internals/**');
    expect(PAGES.filter((page) => /\]\([^)]*internals\//.test(shownText(page)))).toEqual([]);
  });

  it('no page for users sends them to the repository', () => {
    // Staff make the archive from a clone, and only a clone can repeat the measurements.
    const found = PAGES.filter((page) => !page.endsWith('results.md')).flatMap((page) =>
      detoursIn(shownText(page, 'From a clone')).map((detour) => `${page}: ${detour}`),
    );
    expect(PAGES.length).toBeGreaterThan(30);
    expect(found, 'move what users need into docs/reference').toEqual([]);
  });
});
