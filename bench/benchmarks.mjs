/** Each has a file with its name, which exports `run`. */
export const BENCHMARKS = [
  'results',
  'checkers',
  'large-histories',
  'autograder',
  'handout-modules',
  'search',
  'races',
  'edit-loop',
  'questions',
  'vitest',
  'builds',
  'go-test',
  'ports',
  'bugs',
  'class',
  'system-bugs',
];
