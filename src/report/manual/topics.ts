import { lstatSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { filesBelow } from '../../base/files-below.ts';
import { packagePath } from '../../base/package-path.ts';
import { shownText } from '../../base/shown-text.ts';
import type { LoadedConfig, LoadedScenarios } from '../../runner/config/load-config.ts';
import { instructionsOf } from './instructions.ts';

/** A page that `labs help` can show. */
export interface Topic {
  /** The shortest word that leads to this page: `debugging`, or `guide/go` because `go` is a command. */
  name: string;
  /** `docs/guide/go.md` in the package, or `instructions/raft.md` in a workspace. */
  path: string;
  /** The folder of a lecturer's lab, from which the links of its page start. */
  folder?: string | undefined;
  title: string;
  /** The page as a reader sees it, without the comments that generate its output. */
  markdown: string;
}

export type Labs = Pick<LoadedConfig, 'course' | 'scenarioFiles'>;

/** The pages that are not named after their files. */
const NAMES: Readonly<Record<string, string>> = {
  'CHANGELOG.md': 'upgrading',
  'docs/README.md': 'manual',
  'instructions/README.md': 'instructions',
};

/** Of two pages with one name, that for more readers keeps the short name. */
const FOLDERS = ['docs', 'instructions', 'docs/guide', 'docs/teaching', 'docs/reference', 'docs/internals', '.'];

/**
 * The pages of the manual, and the instructions for a course's labs.
 *
 * @param commands the names of the commands, which no page can have.
 */
export function topicsOf({ course, scenarioFiles = [] }: Labs, commands: readonly string[]): Topic[] {
  const manual = [...filesBelow(packagePath(), 'docs').filter((path) => path.endsWith('.md')), 'CHANGELOG.md'];
  const rank = ({ path }: { path: string }): number => FOLDERS.indexOf(posix.dirname(path));
  const labFolders = new Map(scenarioFiles.map(({ lab, labFolder }) => [lab?.name, labFolder]));
  const pages: { path: string; text: string; folder?: string | undefined }[] = [
    ...manual.map((path) => ({ path, text: readFileSync(packagePath(path), 'utf8') })),
    ...[...instructionsOf(course), ...new Map(scenarioFiles.flatMap(ownInstructions))].map(([lab, text]) => ({
      path: `instructions/${lab}.md`,
      text,
      folder: labFolders.get(lab),
    })),
  ].sort((a, b) => rank(a) - rank(b));
  const taken = new Set(commands);
  return pages.map(({ path, text, folder }) => {
    const short = NAMES[path] ?? posix.basename(path, '.md');
    const name = taken.has(short) ? longName(path) : short;
    taken.add(name);
    const markdown = text.replaceAll('\r', '').replaceAll(/^<!--.*?-->\n/gms, '');
    return { name, path, folder, title: /^# (.*)/m.exec(markdown)?.[1]?.replaceAll('`', '') ?? name, markdown };
  });
}

/** The name and the page of a lecturer's lab. A link is not followed, because the lab may have come with a submission. */
function ownInstructions({ lab, labFolder }: LoadedScenarios): [string, string][] {
  const path = labFolder && join(labFolder, 'instructions.md');
  if (!lab || !path || !lstatSync(path, { throwIfNoEntry: false })?.isFile()) return [];
  return [[lab.name, shownText(readFileSync(path, 'utf8'), Number.POSITIVE_INFINITY)]];
}

/** The pages that a word may mean, the best first. A path from an error message, such as `docs/guide/go.md`, works too. */
export function topicsCalled(topics: readonly Topic[], word: string): Topic[] {
  const wanted = longName(word);
  return topics.filter(({ name, path }) => [name, longName(path), posix.basename(path, '.md')].includes(wanted));
}

/** The pages in which a phrase occurs: first those with the phrase in a heading, then by how often it occurs. */
export function topicsMentioning(topics: readonly Topic[], phrase: string): Topic[] {
  const plain = (text: string): string => text.toLowerCase().replaceAll('’', "'").replaceAll(/\s+/g, ' ');
  const countIn = (text: string): number => plain(text.replaceAll(/\]\([^)]*\)/g, ']')).split(plain(phrase)).length - 1;
  return topics
    .map((topic) => ({
      topic,
      inHeadings: countIn(topic.markdown.match(/^#+ .*/gm)?.join('\n') ?? ''),
      inText: countIn(topic.markdown),
    }))
    .filter(({ inText }) => inText > 0)
    .sort((a, b) => b.inHeadings - a.inHeadings || b.inText - a.inText)
    .map(({ topic }) => topic);
}

function longName(path: string): string {
  return path
    .toLowerCase()
    .replace(/^docs\//, '')
    .replace(/\.md$/, '');
}
