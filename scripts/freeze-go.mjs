// Keeps the Go code of released editions as it was (docs/internals/go-runtime.md).
//   npm run freeze                preserves each released file that has been edited or removed, from git's history
//   npm run freeze -- --release   also lists the files of today's editions, which count as released from then on
//   npm run freeze -- --check     changes nothing, and fails if something is left to do
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { filesBelow } from '../dist/base/files-below.js';
import { packagePath } from '../dist/base/package-path.js';
import {
  GO_EDITIONS,
  GO_SOURCES,
  locateGoSources,
  preservedPath,
  releasedEditions,
} from '../dist/submission/go/go-sources.js';
import { isNativePart } from '../dist/submission/go/program-parts.js';
import { goEditionOf, NATIVE_EDITION } from '../dist/testkit/lab-test/edition.js';

const ONLY_NATIVE = /^native\/|_linux\.go$/;
const ON_BOTH_MACHINES = /^(library|prepare)\/(?!library\/|.*_js\.go$)/;

/** Today's edition of each machine, and the files that the machine builds. */
const MACHINES = [
  { edition: goEditionOf(), builds: (path) => !ONLY_NATIVE.test(path) },
  {
    edition: NATIVE_EDITION,
    builds: (path) => ONLY_NATIVE.test(path) || ON_BOTH_MACHINES.test(path) || isNativePart(path),
  },
];

const shown = (file) => relative(packagePath(), file);

/** The hash under which git stores the file's content; undefined if there is no such file. */
function hashOf(file) {
  if (!existsSync(file)) return undefined;
  const content = readFileSync(file);
  return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex');
}

/** The released files that `src/sdk/go` no longer has, by the place where they must be preserved. */
function changedFiles() {
  const released = releasedEditions();
  const changed = released
    .flatMap(({ hashes }) => [...hashes])
    .filter(([path, hash]) => hashOf(join(GO_SOURCES, path)) !== hash);
  return new Map(changed.map(([path, hash]) => [preservedPath(released, path, hash), { path, hash }]));
}

function missingCopies() {
  return [...changedFiles()].filter(([copy, { hash }]) => hashOf(copy) !== hash);
}

function needlessCopies() {
  const needed = changedFiles();
  return filesBelow(GO_EDITIONS)
    .filter((path) => path.includes('/'))
    .map((path) => join(GO_EDITIONS, path))
    .filter((copy) => !needed.has(copy));
}

/** The files of `src/sdk/go` in which an edit would have no effect. */
function unbuiltFiles() {
  const built = MACHINES.flatMap(({ edition, builds }) =>
    [...locateGoSources(edition)].flatMap(([path, file]) => (builds(path) ? file : [])),
  );
  return filesBelow(GO_SOURCES)
    .map((path) => join(GO_SOURCES, path))
    .filter((file) => !built.includes(file));
}

function preserve() {
  for (const [copy, { path, hash }] of missingCopies()) {
    const { status, stdout } = spawnSync('git', ['cat-file', 'blob', hash], { cwd: packagePath() });
    if (status !== 0) {
      console.error(`git does not have the released ${path} (${hash}): use a clone with the whole history`);
      process.exit(2);
    }
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, stdout);
    console.log(`preserved ${shown(copy)}`);
  }
  for (const copy of needlessCopies()) {
    rmSync(copy);
    console.log(`removed ${shown(copy)}`);
  }
}

function release() {
  for (const { edition } of MACHINES) {
    const list = join(GO_EDITIONS, `go-${edition}.txt`);
    if (existsSync(list)) continue;
    const machines = MACHINES.filter((machine) => machine.edition === edition);
    const paths = filesBelow(GO_SOURCES).filter((path) => machines.some(({ builds }) => builds(path)));
    writeFileSync(list, paths.map((path) => `${hashOf(join(GO_SOURCES, path))} ${path}\n`).join(''));
    console.log(`wrote ${shown(list)}`);
  }
}

function problems() {
  const changed = missingCopies().map(([copy, { path }]) => (existsSync(copy) ? copy : join(GO_SOURCES, path)));
  return [
    ...changed.map((file) => `${shown(file)} has changed, but a release uses it: run \`npm run freeze\``),
    ...needlessCopies().map((copy) => `no edition needs ${shown(copy)}: run \`npm run freeze\``),
    ...unbuiltFiles().map(
      (file) => `no edition builds ${shown(file)} yet: begin a new one (docs/internals/go-runtime.md#released-go-code)`,
    ),
  ];
}

const { values } = parseArgs({ options: { check: { type: 'boolean' }, release: { type: 'boolean' } } });
if (!values.check) {
  if (values.release) release();
  preserve();
}
const left = problems();
for (const problem of left) console.log(problem);
if (values.check && left.length > 0) process.exitCode = 1;
