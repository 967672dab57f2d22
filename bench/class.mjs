// class FOLDER [--only NAME…] [--out DIR] [--against DIR] [--renew]
// Grades the public solutions of class.json, and compares their points and broken rules with the expected ones.
// FOLDER has each solution under its owner's name. A NAME is an owner, such as Vizdl, or one of its parts: Vizdl-2A.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { EXIT, LabsError } from '../src/base/errors.ts';
import { packagePath } from '../src/base/package-path.ts';
import { lossesOf } from '../src/class/grades/adjusted-points.ts';
import { userPath } from './bugs/chosen-clone.mjs';
import { sized } from './sized.mjs';
import { LABS } from './time-command.mjs';

const EXPECTATIONS = packagePath('bench', 'class.json');
const OPTIONS = {
  only: { type: 'boolean' },
  out: { type: 'string' },
  against: { type: 'string' },
  renew: { type: 'boolean' },
};
/** The smallest class is `reference/labs`. */
const SMALLEST = [
  { source: 'labs', year: '2022', part: '2A', tests: ['initial-election'], expected: { earned: 1, of: 1, rules: [] } },
];

const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));
const ownerOf = ({ source }) => source.split('/')[0];
const nameOf = (entry) => `${ownerOf(entry)}-${entry.part}`;
const describe = ({ earned, of, rules, status }) =>
  [`${earned} of ${of}`, ...rules, ...(status ? [status] : [])].join(', ');

/** A part has its default points, unless the entry chooses tests. Then each of these has one point. */
function configOf({ year, part, tests, seeds }) {
  const points = tests && { points: tests.length, tests: Object.fromEntries(tests.map((id) => [`${part}/${id}`, 1])) };
  return { version: 1, course: year, ...(seeds && { grade: { seeds } }), ...(points && { parts: { [part]: points } }) };
}

function outcomeOf(grade) {
  const { earned, points, status } = grade;
  const rules = [
    ...new Set(
      lossesOf(grade).flatMap(({ kind, tests }) =>
        (kind === 'undecided' ? [] : tests).flatMap(({ run }) => run?.failure?.rule ?? []),
      ),
    ),
  ].sort();
  return { earned, of: points, rules, ...(status !== 'graded' && { status }) };
}

function labs(words, cwd) {
  const [node, program] = LABS;
  return spawnSync(node, [program, ...words], { cwd, encoding: 'utf8' });
}

function grade(entry, folder, out) {
  const name = nameOf(entry);
  writeFileSync(join(out, `${name}.json`), JSON.stringify(configOf(entry)));
  const options = ['--config', `${name}.json`, '--parts', entry.part, '--out', name, '--jobs', '1'];
  const { status, stderr } = labs(['grade', userPath(join(folder, ownerOf(entry))), ...options], out);
  const grades = join(out, name, 'grades.json');
  // A refused command leaves the grades of an earlier one in place.
  if (status === null || status === EXIT.usage || !existsSync(grades))
    throw new LabsError('bad-option', `labs grade has not graded ${name}:\n${stderr}`);
  return outcomeOf(readJson(grades).submissions[0]);
}

function printDiff(name, against, out) {
  const { stdout, stderr } = labs(['diff', userPath(join(against, name)), name], out);
  console.log(`${stdout}${stderr}`.trimEnd().replace(/^/gm, '    '));
}

function chooseEntries(entries, folder, names) {
  const hasName = (entry, name) => name === ownerOf(entry) || name === nameOf(entry);
  const unknown = names.find((name) => !entries.some((entry) => hasName(entry, name)));
  if (unknown)
    throw new LabsError('bad-option', `the class has no '${unknown}'; known: ${entries.map(nameOf).join(', ')}`);
  const chosen = entries.filter((entry) => names.length === 0 || names.some((name) => hasName(entry, name)));
  const absent = chosen.find((entry) => !existsSync(userPath(join(folder, ownerOf(entry)))));
  if (absent)
    throw new LabsError(
      'bad-option',
      `there is no ${join(folder, ownerOf(absent))}; put ${absent.source} there, or choose others with --only`,
    );
  return chosen;
}

export async function run(words) {
  const { values, positionals } = parseArgs({ args: words, options: OPTIONS, allowPositionals: true });
  const [folder, ...names] = sized(positionals, [packagePath('reference')]);
  if (folder === undefined || names.length > 0 !== Boolean(values.only))
    throw new LabsError('bad-option', 'expected: class FOLDER [--only NAME…] [--out DIR] [--against DIR] [--renew]');
  const entries = sized(readJson(EXPECTATIONS), SMALLEST);
  const chosen = chooseEntries(entries, folder, names);
  const out = userPath(values.out ?? mkdtempSync(join(tmpdir(), 'labs-bench-')));
  mkdirSync(out, { recursive: true });
  let agreeing = 0;
  try {
    for (const entry of chosen) {
      const outcome = grade(entry, folder, out);
      console.log(`${nameOf(entry)}: ${describe(outcome)}`);
      if (describe(outcome) === describe(entry.expected)) agreeing++;
      else console.log(`  DIFFERS from the expected ${describe(entry.expected)}`);
      if (values.against) printDiff(nameOf(entry), values.against, out);
      entry.expected = outcome;
    }
  } finally {
    if (!values.out) rmSync(out, { recursive: true });
  }
  console.log(`all: ${agreeing} of ${chosen.length} as expected`);
  if (sized(values.renew, false)) {
    writeFileSync(EXPECTATIONS, `${JSON.stringify(entries, null, 2)}\n`);
    console.log('renewed bench/class.json; run `npm run format`, and read the diff');
  } else if (agreeing < chosen.length) process.exitCode = 1;
}
