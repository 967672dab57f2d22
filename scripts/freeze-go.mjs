// Writes the archive of an edition's Go code, from the commit in its row of GO_ARCHIVES: npm run freeze -- EDITION
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { packagePath } from '../dist/base/package-path.js';
import { GO_ARCHIVES, goSourcesPath, packArchive } from '../dist/submission/go/go-sources.js';

const git = (...args) => execFileSync('git', args, { cwd: packagePath(), encoding: 'utf8' });

function filesAt(commit, folder) {
  const tree = `${commit}:src/sdk/go`;
  const paths = git('ls-tree', '-r', '--name-only', tree, folder).trim().split('\n');
  return paths.map((path) => [path, git('cat-file', 'blob', `${tree}/${path}`)]);
}

const [edition = ''] = process.argv.slice(2);
const row = GO_ARCHIVES.find(({ until }) => until === Number(edition));
if (row === undefined) {
  console.error(`edition '${edition}' has no row in GO_ARCHIVES: add one in src/submission/go/go-sources.ts`);
  process.exit(2);
}
const folders = Object.entries({ '.': row.commit, ...row.added });
const files = new Map(folders.flatMap(([folder, commit]) => filesAt(commit, folder)));
writeFileSync(goSourcesPath(row.until), packArchive(files));
console.log(`${goSourcesPath(row.until)} has ${files.size} files`);
