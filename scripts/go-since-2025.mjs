// Writes the Go reference in the layout of the hand-outs since 2025 to a new folder:
// node scripts/go-since-2025.mjs DIR [STYLE…] [--tester]. The packages of each style of reference/styles replace the
// reference's. --tester adds the tester and the tests of reference/go-tester.
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { packagePath } from '../src/base/package-path.ts';

const { values, positionals } = parseArgs({ options: { tester: { type: 'boolean' } }, allowPositionals: true });
const [folder = '6.5840', ...styles] = positionals;
const styled = (style) => packagePath('reference', 'styles', style, 'src');
const older = (path) => packagePath('reference', 'go', 'src', path);
const newer = (path) => join(folder, 'src', path);
const goFilesIn = (path, options) => readdirSync(path, options).filter((name) => name.endsWith('.go'));

const known = readdirSync(packagePath('reference', 'styles')).filter((style) => existsSync(styled(style)));
const unknown = styles.find((style) => !known.includes(style));
if (unknown !== undefined) {
  console.error(`there is no style '${unknown}'; expected some of ${known.join(', ')}`);
  process.exit(2);
}

cpSync(packagePath('reference', 'go-since-2025'), folder, { recursive: true });
for (const name of ['labgob', 'labrpc']) cpSync(older(name), newer(name), { recursive: true });
for (const name of ['election', 'log', 'raft', 'replication', 'snapshot']) {
  cpSync(older(`raft/${name}.go`), newer(`raft1/${name}.go`));
}
const persister = readFileSync(older('raft/persister.go'), 'utf8');
writeFileSync(newer('tester1/persister.go'), persister.replace('package raft', 'package tester'));

// The styles call the method of the hand-outs since 2023. It would change the heap that the reference's digests contain.
const SAVE = 'func (ps *Persister) Save(state, snapshot []byte) { ps.SaveStateAndSnapshot(state, snapshot) }';
if (styles.length > 0) appendFileSync(newer('tester1/persister.go'), `\n${SAVE}\n`);
for (const style of styles) {
  const packages = new Set(goFilesIn(styled(style), { recursive: true }).map((path) => newer(dirname(path))));
  for (const path of [...packages].filter(existsSync)) for (const name of goFilesIn(path)) rmSync(join(path, name));
  cpSync(styled(style), newer('.'), { recursive: true });
}
if (values.tester) cpSync(packagePath('reference', 'go-tester'), folder, { recursive: true });
