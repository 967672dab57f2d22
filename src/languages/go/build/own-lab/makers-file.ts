import { join } from 'node:path';
import { LabsError } from '../../../../base/errors.ts';
import { shownPath } from '../../../../base/paths.ts';
import type { OwnLabTarget } from '../go-target.ts';

/** The file of our program that calls the student's package. The overlay puts `labs_` before its name. */
export const MAKERS_FILE = 'makers.go';

const ERROR_LINE = /^.*\blabs_makers\.go:(\d+):\d+: (.*)/gm;

/** A line of that file, and what is wrong with the student's package if it does not compile. */
type Line = readonly [code: string, lack?: string];

/** The text of the file. Reflection finds no functions, and a method that is named here is checked by the compiler. */
export function makersFile(target: OwnLabTarget): string {
  return `${linesOf(target)
    .map(([code]) => code)
    .join('\n')}\n`;
}

/** The error for a build that fails only because the package lacks what the lab calls; undefined for any other. */
export function lackingMakers(target: OwnLabTarget, output: string): LabsError | undefined {
  const lines = linesOf(target);
  const errors = [...output.matchAll(ERROR_LINE)].map(([, line, text]) => ({
    text,
    lack: lines[Number(line) - 1]?.[1],
  }));
  const lacks = errors.flatMap(({ text, lack }) => (lack === undefined ? [] : `${lack}\n    ${text}`));
  if (lacks.length === 0) return undefined;
  const folder = shownPath(join(target.root, target.main));
  return new LabsError('build-error', `the package ${folder} does not fit its lab\n\n${lacks.join('\n')}`, {
    hint: 'keep the names and the signatures of the stubs; a method that you have not written yet may panic',
  });
}

function linesOf({ main, makers, makersOnRaft, below }: OwnLabTarget): Line[] {
  const disks =
    below?.labTree.raft === 'raft1' ? { folder: 'tester1', name: 'tester' } : { folder: 'raft', name: 'raft' };
  const ofMakers = Object.entries(makers).flatMap(([make, methods]): Line[] => {
    const name = exported(make);
    const isOnRaft = makersOnRaft?.includes(make);
    const takes = isOnRaft ? `a lab.Env and a *${disks.name}.Persister,` : 'a lab.Env';
    const needs = `the lab needs a function ${name} that takes ${takes} and returns a pointer`;
    return [
      [`\tmakers["${make}"] = func(env lab.Env, n *node.Node, config node.Config) (interface{}, raftServer) {`],
      [
        `\t\tmade := solution.${name}(env${isOnRaft ? ', disks.LabsPersister(n, config.State, config.Snapshot)' : ''})`,
        needs,
      ],
      ['\t\tif false {'],
      ...methods.map(exported).map((method): Line => {
        return [`\t\t\t_ = made.${method}`, `the lab needs the method ${method} of what ${name} returns`];
      }),
      ['\t\t}'],
      isOnRaft
        ? [
            '\t\treturn made, made.Raft()',
            `the lab needs the method Raft of what ${name} returns, which gives its Raft server`,
          ]
        : ['\t\treturn made, nil'],
      ['\t}'],
    ];
  });
  return [
    ['package main'],
    ['import "MODULE/lab"'],
    ['import "MODULE/labsnode"'],
    [makersOnRaft ? `import disks "MODULE/${disks.folder}"` : ''],
    [`import solution "MODULE/${main}"`],
    ['func init() {'],
    ...ofMakers,
    ['}'],
  ];
}

function exported(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}
