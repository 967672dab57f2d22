import type { ShownStudent } from './shown-student.ts';

/**
 * The data from which the script of the class page draws the map of tests × submissions. This file has only types,
 * because both the page's maker and its script use it.
 */
export interface HeatMapData {
  /** The parts with their number of columns. Columns of one part are adjacent, in the order of the tests. */
  parts: { id: string; columns: number }[];
  tests: HeatMapTest[];
  submissions: HeatMapRow[];
}

export interface HeatMapTest {
  id: string;
  title: string;
  /** Position of the test by difficulty, from 0, hardest first. */
  hardness: number;
  /** Fragment of the address that leads to the test in any submission's page. */
  anchor: string;
  /** Present if those pages leave the test out. The anchor is then in the class's page. */
  isWithheld?: true;
}

export interface HeatMapRow extends ShownStudent {
  id: string;
  /** Address of the submission's page. */
  href: string;
  status: 'graded' | 'incomplete' | 'missing';
  score: number | null;
  /** Present if the score includes a bonus: the two apart, as `27 + 6 bonus`. */
  scoreText?: string;
  /** Present if the student has handed in nothing. Such a row has no cells. */
  isAbsent?: true;
  /** One {@link CellCode} per test. */
  cells: string;
  /** Column → reason, for tests that did not pass. */
  reasons: Readonly<Record<number, string>>;
}

/** The code of a cell, which carries the meaning without colour. */
export type CellCode = '·' | 'o' | 'A' | '~' | 'F' | 'T' | 'L' | 'C' | 'M' | 'B' | '?' | '-';
