import { join } from 'node:path';
import { LabsError } from '../../../base/errors.ts';
import { shownPath } from '../../../base/paths.ts';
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

function linesOf({ main, makers }: OwnLabTarget): Line[] {
  const ofMakers = Object.entries(makers).flatMap(([make, methods]): Line[] => {
    const name = exported(make);
    const needs = `the lab needs a function ${name} that takes a lab.Env and returns a pointer`;
    return [
      [`\tmakers["${make}"] = func(env lab.Env) interface{} {`],
      [`\t\tmade := solution.${name}(env)`, needs],
      ['\t\tif false {'],
      ...methods.map(exported).map((method): Line => {
        return [`\t\t\t_ = made.${method}`, `the lab needs the method ${method} of what ${name} returns`];
      }),
      ['\t\t}'],
      ['\t\treturn made'],
      ['\t}'],
    ];
  });
  return [
    ['package main'],
    ['import "MODULE/lab"'],
    [`import solution "MODULE/${main}"`],
    ['func init() {'],
    ...ofMakers,
    ['}'],
  ];
}

function exported(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}
