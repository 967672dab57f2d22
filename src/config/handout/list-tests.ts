import { createHash } from 'node:crypto';
import { type Dirent, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { remembered } from '../../base/remembered.ts';
import type { Original } from '../../testkit/lab-test/original.ts';
import { isCompiled } from './is-compiled.ts';

/** A test function, before it has a part. */
export interface ListedTest extends Pick<Original, 'package' | 'name' | 'digest'> {
  /** Relative to the top of the handout. */
  file: string;
  /** Present if it runs only where a config names it. `library`: it tests the course's own code. `plugins`: it cannot run. */
  leftOut?: 'library' | 'plugins';
}

/** Packages of MIT's handouts that have tests of themselves, which nobody grades. */
const LIBRARIES = ['labgob', 'labrpc', 'shardcfg', 'porcupine', 'tester1'];
/** Packages of MIT's tester. */
const TESTER = ['labrpc', 'tester1', 'kvtest1'];
const DEPTH_MAX = 6;
const FILE_BYTES_MAX = 5_000_000;
const DIGEST_CHARS = 6;

const COMMENT_OR_LITERAL = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|`[^`]*`?|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/g;
const TEST = /\bfunc\s+(Test(?!\p{Ll})[\p{L}\p{Nd}_]*)\s*\([^()*]{0,100}\*\s*(?:\w+\.)?T[\s,]*\)/gu;

/**
 * The test functions in a folder and below it, in the order of `go test`. Only text is read: every command needs the list
 * before it starts, also on a machine without Go or a sandbox.
 */
export function listTests(top: string, isRace = false): ListedTest[] {
  const entriesOf = remembered((folder: string) => readEntries(join(top, folder)));
  const sourcesOf = remembered((folder: string) => readSources(join(top, folder), entriesOf(folder), isRace));
  const below = (folder: string, depth: number): string[] => {
    const inner = entriesOf(folder).filter((entry) => entry.isDirectory() && depth < DEPTH_MAX);
    return [folder, ...inner.flatMap(({ name }) => below(posix.join(folder, name), depth + 1))];
  };
  const folders = below('.', 0);
  const ofTester = folders.filter((folder) => TESTER.includes(posix.basename(folder))).flatMap(sourcesOf);
  return folders.flatMap((folder) => {
    if (!entriesOf(folder).some(({ name }) => name.endsWith('_test.go'))) return [];
    const helpers = sourcesOf(folder).filter(({ text }) => text.includes('"testing"'));
    const tester = [...helpers, ...ofTester].filter(({ tests }) => tests.length === 0);
    const leftOut = reasonToLeaveOut(top, folder);
    return sourcesOf(folder).flatMap((source) => {
      const digest = source.tests.length === 0 ? '' : digestOf([source, ...tester]);
      const file = posix.join(folder, source.name);
      return source.tests.map((name) => ({ package: folder, name, file, digest, ...(leftOut && { leftOut }) }));
    });
  });
}

function reasonToLeaveOut(top: string, folder: string): ListedTest['leftOut'] {
  if (folder.split('/').some((name) => LIBRARIES.includes(name))) return 'library';
  return posix.basename(folder) === 'mr' && existsSync(join(top, folder, '..', 'mrapps')) ? 'plugins' : undefined;
}

/** The entries of a folder that Go looks at. */
function readEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !/^([._]|(testdata|vendor|node_modules)$)|@v\d/.test(name))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
  } catch {
    // Go skips a folder that it may not read, too.
    return [];
  }
}

interface Source {
  name: string;
  text: string;
  tests: string[];
}

function readSources(folder: string, entries: readonly Dirent[], isRace: boolean): Source[] {
  return entries.flatMap(({ name }) => {
    const file = name.endsWith('.go') ? statSync(join(folder, name), { throwIfNoEntry: false }) : undefined;
    if (!file?.isFile() || file.size > FILE_BYTES_MAX) return [];
    const text = readFileSync(join(folder, name), 'utf8').replaceAll('\r', '');
    const code = name.endsWith('_test.go') ? text.replaceAll(COMMENT_OR_LITERAL, ' ') : '';
    const tests = [...code.matchAll(TEST)].map(([, test = '']) => test);
    return isCompiled(name, text, isRace) ? { name, text, tests } : [];
  });
}

function digestOf(sources: readonly Source[]): string {
  const hash = createHash('sha256');
  for (const { text } of sources) hash.update(text);
  return hash.digest('hex').slice(0, DIGEST_CHARS);
}
