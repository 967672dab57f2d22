import type { Command } from 'commander';
import { LabsError, orError } from '../../base/errors.ts';
import { printNotes } from '../../base/print-notes.ts';
import { didYouMean } from '../../base/suggest.ts';
import { partsCalled } from '../../config/names.ts';
import { type Course, ownLabsOf, testsOf } from '../../labs/courses/course.ts';
import { findCourse, UNNAMED_COURSE } from '../../labs/courses/registry.ts';
import { openWorkspace } from '../../plan/workspace.ts';
import { printPaged } from '../print-paged.ts';
import { windowColumns } from '../window-columns.ts';
import { pageText } from './page-text.ts';
import { type Labs, type Topic, topicsCalled, topicsMentioning, topicsOf } from './topics.ts';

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
  const isOwn = ownLabsOf(course).some(({ name }) => page.path === `instructions/${name}.md`);
  if (page.path.startsWith('instructions/') && !isOwn)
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
  const found = phrase.trim() === '' ? [] : topicsMentioning(topics, phrase);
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
