import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCourse } from '../../src/labs/courses/registry.ts';
import { courseOf, folderOf } from '../../src/languages/go/build/go-target.ts';
import { testsCalled } from '../../src/runner/config/names.ts';
import { goNames } from '../../src/testkit/lab-test/lab-test.ts';
import { hashOf } from './hash-of.mjs';
import { scriptOf } from './real-mapreduce.mjs';

/**
 * An original with its ports. The controller's two tests have several each, and fail if one of them does.
 *
 * @typedef {object} Pair
 * @property {string} name the name of the Go test, or that of a section of `test-mr.sh`.
 * @property {string} lab
 * @property {string[]} ids
 */

/** @returns {Pair[]} the originals of these parts that the handout has. */
export function pairsOf(labTree, parts) {
  const pairs = new Map();
  for (const port of testsCalled(findCourse(courseOf(labTree)), parts).filter(({ isExtra }) => !isExtra)) {
    const lab = port.entry.name;
    const listed = originalsOf(labTree, lab);
    const name = [port.courseName, ...goNames(port), port.id.split('/')[1]].find((each) => listed.includes(each));
    if (name === undefined) continue;
    const key = `${lab} ${name}`;
    pairs.set(key, { name, lab, ids: [...(pairs.get(key)?.ids ?? []), port.id] });
  }
  return [...pairs.values()];
}

/** Shuffles the pairs. The same seed and name give the same order. @param {Pair[]} pairs */
export function inOrderOfLot(pairs, seed, nameOfCode) {
  const lot = ({ name }) => hashOf(seed, nameOfCode, name);
  return pairs.toSorted((a, b) => (lot(a) < lot(b) ? -1 : 1));
}

function originalsOf(labTree, lab) {
  const script = lab === 'mapreduce' ? scriptOf(labTree.root) : undefined;
  if (script !== undefined) return [...script.sections.keys()];
  const folder = join(labTree.root, folderOf(labTree, lab));
  return (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith('_test.go'))
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').match(/(?<=^func )Test\w+/gm) ?? []);
}
