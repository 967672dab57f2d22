// Makes all bundles that hold code of other packages, and writes the licence notices of that code to dist/NOTICES.txt.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundledFiles } from './bundle.mjs';

await import('./build-prelude.mjs');
await import('./build-pages.mjs');
await import('./build-program.mjs');

const PACKAGE_FOLDER = /^(.*node_modules\/(@[^/]+\/)?|packages\/)[^/]+/;
const LEADING_COMMENTS = /^(\s*(\/\/.*|\/\*[\s\S]*?\*\/))+/;
const LICENSE_SECTION = /^(#+ *)?licen[sc]e\b[\s\S]*/im;

const read = (...path) => readFileSync(join(...path), 'utf8');

/** The texts of a package's licence files, or else the section of its README that takes their place. */
function licensesOf(folder) {
  const named = (pattern) =>
    readdirSync(folder)
      .filter((name) => pattern.test(name))
      .map((name) => read(folder, name));
  const files = named(/^(licen[sc]e|notice|copying)/i);
  const texts = files.length > 0 ? files : named(/^readme/i).flatMap((text) => LICENSE_SECTION.exec(text)?.[0] ?? []);
  if (texts.length === 0) throw new Error(`${folder} is bundled, but has no licence text: make it a dependency`);
  return texts;
}

/** A file may have another author than its package, and esbuild drops the comment that says so. */
function copyrightsOf(folder) {
  return [...bundledFiles]
    .filter((path) => PACKAGE_FOLDER.exec(path)?.[0] === folder)
    .sort()
    .map((path) => LEADING_COMMENTS.exec(read(path))?.[0] ?? '')
    .filter((comment) => /copyright|\(c\)/i.test(comment));
}

function noticeOf(folder) {
  const { name, version } = JSON.parse(read(folder, 'package.json'));
  const texts = [...licensesOf(folder), ...copyrightsOf(folder)].map((text) => text.trim());
  return [`== ${name} ${version} ==`, ...new Set(texts)].join('\n\n');
}

const folders = new Set([...bundledFiles].flatMap((path) => PACKAGE_FOLDER.exec(path)?.[0] ?? []));
const notices = new Set([...folders].map(noticeOf).sort());
writeFileSync(
  'dist/NOTICES.txt',
  `${['This folder holds code of the following packages.', ...notices].join('\n\n\n')}\n`,
);
