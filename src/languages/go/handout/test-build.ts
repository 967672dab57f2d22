import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import type { MachineName } from '../../../testkit/lab-test/original.ts';
import { goList, SYSTEMS } from '../build/go-test/go-list.ts';
import { inWorkFolderSync } from '../build/work-folder.ts';
import { type GoFile, headOf, type TestBuild } from './compiled-files.ts';

/** Question → the numbers of the files that Go compiles. A command lists the same tests several times. */
const answers = new Map<string, Set<number>>();

/** The build of a handout's tests for a machine, with the Go of this computer. */
export function testBuild(machine: MachineName, isRace = false): TestBuild {
  const env = machine === 'native' ? SYSTEMS.native : SYSTEMS.linux;
  return {
    machine,
    isRace,
    askGo(files) {
      const heads = files.map(({ name, text }) => ({ name, text: `${headOf(text)}package p\n` }));
      const question = JSON.stringify([heads, isRace, env]);
      try {
        const compiled = answers.get(question) ?? compiledAmong(heads, isRace, env);
        answers.set(question, compiled);
        return files.filter((_, number) => compiled.has(number));
      } catch (error) {
        if (error instanceof LabsError) return undefined;
        throw error;
      }
    },
  };
}

/** Go sees copies, each in a package of its own. So one call serves any layout, and reads nothing else of untrusted code. */
function compiledAmong(files: readonly GoFile[], isRace: boolean, env: Record<string, string>): Set<number> {
  return inWorkFolderSync((root) => {
    for (const [number, { name, text }] of files.entries()) {
      mkdirSync(join(root, `${number}`));
      writeFileSync(join(root, `${number}`, name), text);
    }
    // The pattern matches no package whose only file is excluded. A malformed constraint stays, for the build to report.
    const packages = goList(root, ['-find', `-tags=${isRace ? 'race' : ''}`, './...'], env);
    return new Set(packages.flatMap(({ Dir }) => (Dir === undefined ? [] : Number(basename(Dir)))));
  });
}
