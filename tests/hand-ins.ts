import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { packagePath } from '../src/base/package-path.ts';

/** Path → content; an object is an archive of these files. */
export interface Files {
  [path: string]: string | Buffer | Files;
}

/** Writes files as students hand them in. Archives are packed by the system's own `zip` and `tar`. */
export function writeFiles(folder: string, files: Files): string {
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof content === 'string' || Buffer.isBuffer(content)) writeFileSync(path, content);
    else pack(path, content);
  }
  return folder;
}

const HAS_ZIP = spawnSync('zip', ['-v']).error === undefined;

/** Many systems come without `zip`. The library is asynchronous, so it runs in a process of its own. */
const ZIP_WITH_YAZL = `
const [, folder, archive] = process.argv;
const zip = new (require('yazl').ZipFile)();
for (const name of fs.readdirSync(folder, { recursive: true })) {
  if (fs.statSync(path.join(folder, name)).isFile()) zip.addFile(path.join(folder, name), name);
}
zip.outputStream.pipe(fs.createWriteStream(archive));
zip.end();`;

function pack(path: string, files: Files): void {
  const inside = writeFiles(mkdtempSync(join(tmpdir(), 'packed-')), files);
  if (!path.endsWith('.zip')) execFileSync('tar', ['-caf', path, '-C', inside, '.']);
  else if (HAS_ZIP) execFileSync('zip', ['-qr', path, '.'], { cwd: inside });
  else execFileSync(process.execPath, ['-e', ZIP_WITH_YAZL, inside, path], { cwd: packagePath() });
}
