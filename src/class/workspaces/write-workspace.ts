import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { filesBelow } from '../../base/files-below.ts';
import { labsCommand } from '../../base/labs-command.ts';
import { packagePath } from '../../base/package-path.ts';
import { referencePath } from '../../base/reference-path.ts';
import { shellWord } from '../../base/shell-word.ts';
import { temporaryFolder } from '../../base/temporary-folder.ts';
import type { Course } from '../../labs/courses/course.ts';
import { findCourse, UNNAMED_COURSE } from '../../labs/courses/registry.ts';
import { examplesText } from '../../report/examples-text.ts';
import { instructionsOf } from '../../report/manual/instructions.ts';
import { CONFIG_NAME } from '../../runner/config/config-name.ts';
import { placeWorkspace, requireRoom } from './place-workspace.ts';
import { addSdk, addTool, copyTemplate, writeTestFile } from './workspace-files.ts';

const EXAMPLE = 'example.scenario.ts';

export interface InitOptions {
  /** Write the workspace in Go? */
  isGo?: boolean | undefined;
  /** The year whose labs the student does. */
  course?: string | undefined;
}

/**
 * Writes a student's workspace: stubs, a README, and the files with which an editor can check the code.
 *
 * @returns a text that tells the user the next steps.
 * @throws LabsError when the folder has code already, because nothing is ever overwritten.
 */
export function writeWorkspace(folder: string, options: InitOptions = {}): string {
  const { isGo = false, course: year } = options;
  const course = courseToWrite(options);
  requireRoom(folder);
  const draft = draftWorkspace(course, isGo);
  if (!isGo) addTool(draft);
  const layout = isGo ? GO_LAYOUTS.get(course.id) : undefined;
  const kept = placeWorkspace(draft, folder);
  const [contents, stub] = layout
    ? ['a package for every lab', layout.first]
    : ['instructions and a stub for every lab, types, config and a CI workflow', 'raft.ts'];
  const labs = labsCommand(folder);
  return `${[
    `Wrote a workspace to ${folder}: ${contents}.`,
    ...kept,
    '',
    ...(folder === '.' ? [] : [`  cd ${shellWord(folder)}`]),
    examplesText([
      ...(isGo ? [] : [[`${labs} help raft`, 'shows the instructions for Raft'] as const]),
      [`${labs} test ${electionPart(course)}`, `shows where to start in ${stub}, which is a stub`],
      [`${labs} list ${electionPart(course)}`, 'shows what each test checks'],
    ]),
    '',
    ...(year === undefined
      ? [
          `Its labs are those of ${course.name}. For another year: ${labs} init DIR ${isGo ? '--go ' : ''}--course 2026`,
          '',
        ]
      : []),
  ].join('\n')}`;
}

/** @throws LabsError if there is no workspace for that year in that language. */
export function courseToWrite({ isGo, course: year }: InitOptions): Course {
  const course = findCourse(year ?? UNNAMED_COURSE);
  if (electionPart(course) === '') {
    throw new LabsError('bad-option', `${course.name} needs no workspace, and labs init has none for it`, {
      hint: 'write your program as the first challenge describes, and run `labs test` in its folder',
    });
  }
  if (isGo && !GO_LAYOUTS.has(course.id)) throw handoutIsThere(course);
  return course;
}

/** Writes a year's workspace, without the copy of `labs`, into a temporary folder. */
export function draftWorkspace(course: Course, isGo: boolean): string {
  const draft = temporaryFolder('labs-init-');
  copyTemplate(isGo ? 'go' : 'workspace', draft);
  if (isGo) known(GO_LAYOUTS.get(course.id), 'layout for Go').complete(draft);
  else {
    fitCourse(draft, course);
    writeInstructions(draft, course);
    writeTestFile(draft, course);
    addSdk(draft);
  }
  cpSync(packagePath('templates', EXAMPLE), join(draft, EXAMPLE));
  return draft;
}

function handoutIsThere(course: Course): LabsError {
  const { id, name } = course;
  const number = numberOf(course);
  return new LabsError(
    'bad-option',
    `--go writes workspaces for ${[...GO_LAYOUTS.keys()].join(' and ')}, but not for ${name}: use the course’s own handout`,
    {
      hint: `git clone git://g.csail.mit.edu/${number}-golabs-${id} ${number}, and run \`labs test\` in it`,
    },
  );
}

/** Leaves out the stubs of labs that the course does not have, and names the course. */
function fitCourse(folder: string, course: Course): void {
  const labs = new Set(course.tests.map(({ entry }) => `${entry.name}.ts`));
  for (const name of readdirSync(folder)) if (name.endsWith('.ts') && !labs.has(name)) rmSync(join(folder, name));
  for (const name of ['README.md', CONFIG_NAME]) {
    const text = readFileSync(join(folder, name), 'utf8');
    writeFileSync(
      join(folder, name),
      text.replace('6.824', numberOf(course)).replace('"version": 1,', `$&\n  "course": "${course.id}",`),
    );
  }
}

/** MIT's number for the course: `6.5840`. */
function numberOf({ name }: Course): string {
  return name.replace(/ .*/, '');
}

/** The part with which Raft begins. */
function electionPart({ parts }: Course): string {
  return parts.find(({ name }) => name === 'raft/election')?.id ?? '';
}

/** Writes the pages to which the stubs of a workspace point. */
function writeInstructions(workspace: string, course: Course): void {
  const folder = join(workspace, 'instructions');
  mkdirSync(folder, { recursive: true });
  for (const [name, page] of instructionsOf(course)) writeFileSync(join(folder, `${name}.md`), page);
}

/** A year's layout of the handout, for which `labs init --go` has stubs. */
export interface GoLayout {
  /** The stub with which students begin. */
  first: string;
  /** Completes a copy of `templates/go`, so that an editor and `go vet` can compile it. */
  complete(folder: string): void;
}

const GO_LAYOUTS: ReadonlyMap<string, GoLayout> = new Map([
  ['2022', { first: 'src/raft/raft.go', complete: completeFor2022 }],
  ['2026', { first: 'src/raft1/raft.go', complete: completeFor2026 }],
]);

/** The parts of the reference since 2025 that the course hands out, and that solve nothing. */
const GIVEN_IN_2026 = [
  'raftapi',
  'tester1',
  'kvtest1',
  'kvsrv1/rpc',
  'shardkv1/shardcfg',
  'shardkv1/shardgrp/shardrpc',
];

const SAVE = `
// Save stores Raft's state and the service's snapshot in one step.
func (ps *Persister) Save(state, snapshot []byte) { ps.SaveStateAndSnapshot(state, snapshot) }
`;

function completeFor2022(folder: string): void {
  copyFromReference('go', ['go.mod', 'labrpc', 'labgob', 'raft/persister.go'], folder);
}

function completeFor2026(folder: string): void {
  rmSync(join(folder, 'src'), { recursive: true });
  cpSync(packagePath('templates', 'go-2026'), folder, { recursive: true });
  copyFromReference('go', ['labrpc', 'labgob'], folder);
  copyFromReference('go-since-2025', ['go.mod', ...GIVEN_IN_2026], folder);
  const persister = readFileSync(referencePath('go', 'src', 'raft', 'persister.go'), 'utf8');
  writeFileSync(
    join(folder, 'src', 'tester1', 'persister.go'),
    persister.replace('package raft', 'package tester') + SAVE,
  );
  // With the module's real name, the code can move into the course's handout.
  for (const path of filesBelow(folder).map((name) => join(folder, name)))
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll('6.824', '6.5840'));
}

function copyFromReference(reference: string, names: readonly string[], folder: string): void {
  for (const name of names)
    cpSync(referencePath(reference, 'src', name), join(folder, 'src', name), { recursive: true });
}
