import { join } from 'node:path';
import { LabsError } from '../src/base/errors.ts';
import { findLabTree, folderOf, hasTesterOf2026 } from '../src/languages/go/build/go-target.ts';
import { GO_TEST } from './go-test.mjs';
import { pairsOf } from './ports/pairs-of.mjs';

/** Lab → the programs that the tester of 2026 starts, and that the handout's Makefile builds first. */
const DAEMONS = {
  kvsrv: ['kvsrv1d'],
  lock: ['kvsrv1d'],
  raft: ['raft1d'],
  rsm: ['rsm1d'],
  kvraft1: ['kvraft1d'],
  shardkv1: ['kvsrv1d', 'shardgrp1d'],
};

/**
 * @typedef {object} GoTest
 * @property {string[]} goTest the words of `go test`.
 * @property {string[]} native the same, after the builds that it needs.
 * @property {string} cwd
 * @property {string} port the id of a port of one of the tests.
 */

/**
 * The commands with which a student runs the course's tests of some parts, one for each Go package.
 *
 * @param {string} folder
 * @param {string[]} parts
 * @returns {GoTest[]}
 * @throws LabsError for MapReduce, and if the handout has none of the tests.
 */
export function courseGoTests(folder, parts) {
  const labTree = findLabTree(folder);
  const pairs = pairsOf(labTree, parts);
  const labs = [...new Set(pairs.map(({ lab }) => lab))];
  if (labs.length === 0 || labs.includes('mapreduce')) {
    throw new LabsError('bad-subject', `cannot time ${parts.join(', ')} of '${folder}' against go test`, {
      hint: "choose parts that have the course's tests, other than MapReduce",
    });
  }
  return labs.map((lab) => {
    const tests = pairs.filter((test) => test.lab === lab);
    const goTest = [...GO_TEST, '-run', `^(${tests.map(({ name }) => name).join('|')})$`];
    const daemons = hasTesterOf2026(labTree) ? DAEMONS[lab] : [];
    const builds = daemons.map((daemon) => `(cd "$0" && go build ${daemon}.go) && `).join('');
    return {
      goTest,
      native: ['sh', '-c', `${builds}exec "$@"`, join(labTree.root, 'main'), ...goTest],
      cwd: join(labTree.root, folderOf(labTree, lab)),
      port: tests[0].ids[0],
    };
  });
}
