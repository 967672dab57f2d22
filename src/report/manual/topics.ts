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
  'KNOWN-FAULTS.md': 'known-faults',
  'docs/README.md': 'manual',
  'instructions/README.md': 'instructions',
};

/** The folders of users' pages. Of two pages with one name, that for more readers keeps the short name. */
const FOLDERS = ['docs', 'instructions', 'docs/guide', 'docs/teaching', 'docs/reference', '.'];

/**
 * The pages of the manual, and the instructions for a course's labs.
 *
 * @param commands the names of the commands, which no page can have.
 */
export function topicsOf({ course, scenarioFiles = [] }: Labs, commands: readonly string[]): Topic[] {
  const manual = [...filesBelow(packagePath(), 'docs'), 'CHANGELOG.md', 'KNOWN-FAULTS.md'].filter(
    (path) => path.endsWith('.md') && FOLDERS.includes(posix.dirname(path)),
  );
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

/**
 * The pages that are about a phrase, or mention it. Pages that have all its words in a heading come first, the shortest
 * heading before the others, and then those that mention it most often. So the name or path of a page that has become a
 * section leads to that section's page.
 */
export function topicsMentioning(topics: readonly Topic[], phrase: string): Topic[] {
  const path = longName(phrase);
  const wanted = plain(FOLDERS.includes(`docs/${posix.dirname(path)}`) ? posix.basename(path) : phrase);
  if (wanted === '') return [];
  return topics
    .map((topic) => ({
      topic,
      nearness: Math.max(0, ...headingsOf(topic).map((heading) => nearnessOf(heading, wanted))),
      mentions: plain(topic.markdown).split(wanted).length - 1,
    }))
    .filter(({ nearness, mentions }) => nearness > 0 || mentions > 0)
    .sort((a, b) => b.nearness - a.nearness || b.mentions - a.mentions)
    .map(({ topic }) => topic);
}

function headingsOf({ markdown }: Topic): string[] {
  return (markdown.match(/(?<=^#+ ).*/gm) ?? []).map(plain);
}

/** The share of a heading's words that the phrase has, or 0 unless each word of the phrase begins one of them. */
function nearnessOf(heading: string, phrase: string): number {
  const [words, wanted] = [heading.split(' '), phrase.split(' ')];
  return wanted.every((start) => words.some((word) => word.startsWith(start))) ? wanted.length / words.length : 0;
}

/** A text without what readers do not type alike: case, hyphens, possessives, marks of code and the targets of links. */
function plain(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/\]\([^)]*\)|['’]s\b|[`[]/g, '')
    .replaceAll(/[\s-]+/g, ' ')
    .trim();
}

function longName(path: string): string {
  return path
    .toLowerCase()
    .replace(/^docs\//, '')
    .replace(/\.md$/, '');
}
