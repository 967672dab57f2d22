import { remembered } from '../base/remembered.ts';
import { nameIn, type Path, parsePath, type Variable } from '../failures/own-code/variable.ts';

/** A name as a screen prints it: the end of a path, perhaps with a shortened key (`["ab…3"]`) or with ranges (`[4,6-9]`). */
export class VariableName {
  readonly #segments: ((segment: string) => boolean)[];

  constructor(name: string) {
    this.#segments = parsePath(name.replace(/^this\./, '')).map((wanted) => remembered(testFor(plain(wanted))));
  }

  /** The number of a path's segments up to the end of this name; 0 if it lacks the name. */
  lengthIn(path: Path): number {
    return path.findIndex((_, at) => this.#endsAt(path, at + 1)) + 1;
  }

  /** The parts of a variable that have this name, by the texts of their paths. */
  partsIn(variable: Variable | undefined, own: Path): Map<string, [Path, Variable]> {
    const found = new Map<string, [Path, Variable]>();
    const path = [...own];
    const look = (part: Variable, segment: string) => {
      path.push(segment);
      if (this.#endsAt(path, path.length)) found.set(path.join(''), [[...path], part]);
      else part.parts?.forEach(look);
      path.pop();
    };
    variable?.parts?.forEach(look);
    return found;
  }

  #endsAt(path: Path, length: number): boolean {
    const start = length - this.#segments.length;
    return start >= 0 && start < length && this.#segments.every((fits, at) => fits(path[start + at]!));
  }
}

function plain(segment: string): string {
  return nameIn(segment.replace(/^\.#/, '.'));
}

function testFor(wanted: string): (segment: string) => boolean {
  const [head = '', tail] = wanted.split('…');
  const ranges = /^\d+([-,]\d+)+$/.test(wanted) ? wanted.split(',').map((range) => range.split('-').map(Number)) : [];
  return (segment) => {
    const name = plain(segment);
    if (tail !== undefined) return name.startsWith(head) && name.endsWith(tail);
    return name === wanted || ranges.some(([from = 0, to = from]) => from <= Number(name) && Number(name) <= to);
  };
}
