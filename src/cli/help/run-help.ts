import { join, posix } from 'node:path';
import chalk from 'chalk';
import type { Command } from 'commander';
import { LabsError, orError } from '../../base/errors.ts';
import { packagePath } from '../../base/package-path.ts';
import { printNotes } from '../../base/print-notes.ts';
import { shownLine } from '../../base/shown-text.ts';
import { didYouMean } from '../../base/suggest.ts';
import { textWidth } from '../../base/text-width.ts';
import { windowColumns } from '../../base/window-columns.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { findCourse, UNNAMED_COURSE } from '../../labs/courses/registry.ts';
import { type Labs, type Topic, topicsCalled, topicsMentioning, topicsOf } from '../../report/manual/topics.ts';
import { openWorkspace } from '../../round/plan/workspace.ts';
import { partsCalled } from '../../runner/config/names.ts';
import { printPaged } from '../print-paged.ts';

/** Longer lines are hard to read, however wide the window is. */
const COLUMNS_MAX = 100;

/** Runs `labs help`. A command comes before a page of the same name. @throws LabsError if no page has the words. */
export function runHelp(words: readonly string[], options: { course?: string }, program: Command): void {
  const command = commandCalled(program, words);
  if (words.length === 0 || command !== program) {
    command.outputHelp();
    if (command.parent === program) printOthers(topicsCalled(topicsFor(program), command.name()));
    return;
  }
  const labs = options.course === undefined ? labsHere() : { course: findCourse(options.course) };
  const { course } = labs;
  const topics = topicsFor(program, labs);
  const phrase = words.join(' ');
  const [page, ...others] = new Set([
    ...topicsCalled(topics, words.join('-')),
    ...labsOf(course, phrase).flatMap((lab) => topicsCalled(topics, `instructions/${lab}`)),
  ]);
  if (page === undefined) {
    printMentions(topics, phrase);
    return;
  }
  // A page in a lab's own folder is the same in every year.
  if (page.path.startsWith('instructions/') && page.folder === undefined)
    printNotes('note', [`these instructions are for ${course.name} in TypeScript`]);
  printPaged(`${pageText(page, topics, Math.min(windowColumns() ?? COLUMNS_MAX, COLUMNS_MAX))}\n`);
  printOthers(others);
}

export function topicsFor(program: Command, labs: Labs = { course: findCourse(UNNAMED_COURSE) }): Topic[] {
  const commands = program.commands.map((command) => command.name());
  return topicsOf(labs, commands);
}

function commandCalled(command: Command, [word, ...rest]: readonly string[]): Command {
  const inner = command.commands.find((each) => each.name() === word);
  return inner === undefined ? command : commandCalled(inner, rest);
}

/** The course that `labs test` would take. Whoever has a broken config needs the manual all the more. */
function labsHere(): Labs {
  const config = orError(() => openWorkspace({ originals: false, scenarios: false }).config);
  const isOfLabs = !(config instanceof LabsError) && (/^\d+$/.test(config.course.id) || config.scenarioFiles);
  return isOfLabs ? config : { course: findCourse(UNNAMED_COURSE) };
}

/** The labs that a name such as `2B`, `raft/log` or `lab 3` belongs to. */
function labsOf(course: Course, name: string): string[] {
  return partsCalled(course, name).flatMap(({ id }) => testsOf(course, id).map(({ entry }) => entry.name));
}

function printMentions(topics: readonly Topic[], phrase: string): void {
  const found = topicsMentioning(topics, phrase);
  if (found.length === 0) {
    const names = topics.map(({ name }) => name);
    throw new LabsError('unknown-name', `no page is called '${phrase}', and none mentions it`, {
      hint: `${didYouMean(phrase, names)}\`labs help manual\` lists all pages`,
    });
  }
  console.log(`These pages mention '${phrase}':\n${listText(found)}`);
}

function printOthers(topics: readonly Topic[]): void {
  if (topics.length > 0) console.log(`\nSee also:\n${listText(topics)}`);
}

function listText(topics: readonly Topic[]): string {
  const width = Math.max(...topics.map(({ name }) => name.length));
  return topics.map(({ name, title }) => `  labs help ${name.padEnd(width)}  # ${title}`).join('\n');
}

/** A block of code, a heading, a table, or a paragraph or list item with all its lines. */
const BLOCK = /^ *```[\s\S]*?^ *```$|^#.*|^\|.*(?:\n\|.*)*|^.+(?:\n(?! *```| *- |\d+\. |\|).+)*/gm;
const SPAN = /`[^`]+`|!?\[((?:`[^`]+`|[^\]])+)\]\(([^)\s]+)\)|\*\*(.+?)\*\*|(?<!\w)_([^_]+)_(?!\w)/g;

/** Lays out a page for a terminal. It knows only as much Markdown as our own pages use. */
export function pageText(page: Topic, topics: readonly Topic[], columns: number): string {
  let linksToTopic = false;

  function destinationOf(address: string): string {
    if (/^\w+:/.test(address)) return ` (${address})`;
    const [file = ''] = address.split('#');
    if (file === '') return '';
    const path = posix.join(posix.dirname(page.path), file);
    const topic = topics.find((each) => each.path === path);
    if (topic === undefined && page.folder !== undefined) return ` (${shownLine(join(page.folder, file))})`;
    if (topic === undefined) return ` (${page.path.startsWith('instructions/') ? path : packagePath(path)})`;
    linksToTopic = true;
    return ` ${chalk.cyan(`[${topic.name}]`)}`;
  }

  function inline(text: string): string {
    return text.replaceAll(SPAN, (code, label?: string, address?: string, strong?: string, emphasis?: string) => {
      if (label !== undefined) return inline(label) + destinationOf(address ?? '');
      if (strong !== undefined) return chalk.bold(inline(strong));
      return emphasis === undefined ? code : chalk.italic(inline(emphasis));
    });
  }

  function blockText(block: string): string {
    const lines = block.split('\n');
    if (/^ *```/.test(block))
      return lines
        .slice(1, -1)
        .join('\n')
        .replaceAll(/^(?=.)/gm, '    ');
    if (block.startsWith('#')) return wrapText('', chalk.bold(block), columns);
    if (block.startsWith('|')) {
      const rows = lines.filter((_, at) => at !== 1).map((line) => cellsOf(line).map(inline));
      return tableText(rows, columns);
    }
    const [bullet = ''] = /^ *(?:-|\d+\.) /.exec(block) ?? [];
    return wrapText(bullet, inline(block.slice(bullet.length).replaceAll(/\n */g, ' ')), columns);
  }

  const text = page.markdown.replaceAll(BLOCK, blockText).replaceAll(/\n{3,}/g, '\n\n');
  return `${text.trim()}${linksToTopic ? '\n\nTo follow a [link], run `labs help LINK`.' : ''}`;
}

function cellsOf(row: string): string[] {
  const cells = row.split(/(?<!\\)\|/).slice(1, -1);
  return cells.map((cell) => cell.trim().replaceAll('\\|', '|').replaceAll('&lt;', '<'));
}

/** Columns if they fit. Otherwise each row is a paragraph, with its other cells below its first. */
function tableText([head = [], ...rows]: readonly string[][], columns: number): string {
  const widths = head.map((_, at) => Math.max(...[head, ...rows].map((row) => textWidth(row[at] ?? ''))) + 2);
  if (widths.reduce((sum, width) => sum + width, -2) <= columns) {
    const padded = (cell: string, at: number): string => cell + ' '.repeat((widths[at] ?? 0) - textWidth(cell));
    const aligned = (row: readonly string[]): string => row.map(padded).join('').trimEnd();
    return [chalk.dim(aligned(head)), ...rows.map(aligned)].join('\n');
  }
  const cellText = (cell: string, at: number): string => {
    if (at === 0) return wrapText('', cell, columns);
    return wrapText('    ', head[at] === 'meaning' ? cell : `${chalk.dim(`${head[at]}:`)} ${cell}`, columns);
  };
  return rows.flatMap((row) => row.flatMap((cell, at) => (cell === '' ? [] : cellText(cell, at)))).join('\n');
}
