import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { LabsError } from '../../src/base/errors.ts';
import { filesBelow } from '../../src/base/files-below.ts';
import { remembered } from '../../src/base/remembered.ts';
import { COURSES, findCourse, UNNAMED_COURSE } from '../../src/labs/courses/registry.ts';
import { makePlan } from '../../src/round/plan/make-plan.ts';
import { expandParts, partsCalled } from '../../src/runner/config/names.ts';
import { digestOf } from '../../src/runner/submission/cache.ts';
import { partOf } from '../../src/testkit/lab-test/lab-test.ts';

/**
 * @typedef {import('./designs.mjs').Design} Design
 * @typedef {import('../../src/round/plan/plan.ts').Plan} Plan
 * @typedef {{ parts: string[], course?: string, test?: RegExp, design?: RegExp, language?: string }} Choice
 * @typedef {{ design: Design, part: string, plan: Plan }} Target one part of one design, with the chosen tests.
 */

/**
 * Writes the chosen designs below `home`, and plans their parts as `labs test` does.
 *
 * @type {(designs: Design[], choice: Choice, home: string) => Target[]}
 */
export function chooseTargets(designs, choice, home) {
  const parts = choice.parts.length === 0 ? ['all'] : choice.parts.flatMap((text) => text.split(','));
  const names = parts.flatMap((text) => partNames(text, choice.course));
  const targets = designs
    .filter(({ id, language }) => (choice.language ?? language) === language && (choice.design?.test(id) ?? true))
    .flatMap((design) => targetsOf(design, { ...choice, parts: names }, home));
  if (targets.length > 0) return targets;
  throw new LabsError('bad-option', `no design has a test in '${parts.join(' ')}' that fits the options`, {
    hint: `\`labs list\` shows the tests, and the designs are ${designs.map(({ id }) => id).join(', ')}`,
  });
}

/** A name may be of any year, but a number needs one. @type {(text: string, year?: string) => string[]} */
function partNames(text, year) {
  const course = findCourse(year ?? UNNAMED_COURSE);
  const named = /^(lab.?)?\d/i.test(text) ? [] : COURSES.flatMap((each) => partsCalled(each, text));
  const parts = named.length > 0 ? named : expandParts(course, [text]).flatMap((id) => partsCalled(course, id));
  return parts.map(({ name }) => name);
}

/** @type {(design: Design, choice: Choice, home: string) => Target[]} */
function targetsOf(design, { parts, course, test: pattern = /./ }, home) {
  const years = design.courses.filter((year) => year === findCourse(course ?? year).id);
  const submission = writeDesign(design, home);
  const planOf = remembered((year) =>
    makePlan('test', ['all'], { submission, course: year, with: design.with, seeds: '2', reporter: 'json' }),
  );
  const isChosen = (test) => (design.mustPass?.(test) ?? true) && (pattern.test(test.id) || pattern.test(test.name));
  return [...new Set(parts)].flatMap((part) => {
    const idIn = (year) => findCourse(year).parts.find(({ name }) => name === part)?.id;
    const year = years.find(idIn);
    if (year === undefined) return [];
    const tests = planOf(year).tests.filter(({ test }) => partOf(test.id) === idIn(year) && isChosen(test));
    return tests.length === 0 ? [] : { design, part, plan: { ...planOf(year), tests } };
  });
}

/**
 * The folder is named after its contents, so its builds stay cached, and a replay command outlives an edit of the design.
 *
 * @type {(design: Design, home: string) => string}
 */
function writeDesign({ id, write }, home) {
  mkdirSync(home, { recursive: true });
  const draft = mkdtempSync(join(home, 'draft-'));
  write(draft);
  const digest = digestOf(...filesBelow(draft).flatMap((path) => [path, readFileSync(join(draft, path))]));
  const folder = join(home, `${id}-${digest.slice(0, 8)}`);
  if (existsSync(folder)) rmSync(draft, { recursive: true });
  else renameSync(draft, folder);
  return folder;
}
