import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RAFT_ENTRY } from '../../src/labs/raft/entry.ts';
import { bundleSubmission } from '../../src/languages/typescript/build/bundle.ts';
import { readTsconfig } from '../../src/languages/typescript/build/tsconfig.ts';
import { TypeScriptSubmission } from '../../src/languages/typescript/build/typescript-submission.ts';
import { labs } from '../cli/in-process.ts';
import { folderWith } from '../cli/labs.ts';
import { MAKE_RAFT, printedBy } from './answers.ts';

const options = (compilerOptions, more = {}) => JSON.stringify({ ...more, compilerOptions });
const importing = (name) => ({
  'src/raft.ts': `import { word } from '${name}'; console.log(word); ${MAKE_RAFT}`,
  'lib/words.ts': "export const word = 'found';",
});

test.each([
  ['paths', '@/words.js', { 'tsconfig.json': options({ paths: { '@/*': ['./none/*', './lib/*'] } }) }],
  ['baseUrl', 'words', { 'jsconfig.json': options({ baseUrl: 'lib' }) }],
  [
    'a file as Windows saves it',
    '#w',
    { 'tsconfig.json': '\uFEFF{ // mine\r\n"compilerOptions": {"paths": {"#w": ["./lib/words.ts"],},},}' },
  ],
  [
    'the last of several bases',
    '~/words',
    {
      'tsconfig.json': options({}, { extends: ['@tsconfig/absent', './a.json', './config/b'] }),
      'a.json': options({ paths: { '~/*': ['./none/*'] } }),
      'config/b.json': options({ paths: { '~/*': ['../lib/*'] } }),
    },
  ],
  [
    'a base in a package',
    '@/words',
    {
      'tsconfig.json': options({}, { extends: 'base' }),
      'node_modules/base/tsconfig.json': options({ paths: { '@/*': [`\${configDir}/lib/*`] } }),
    },
  ],
  [
    'a file that extends itself',
    'words',
    { 'tsconfig.json': options({ baseUrl: 'lib' }, { extends: './tsconfig.json' }) },
  ],
])('an import is found through %s', async (_, name, files) => {
  expect(await printedBy({ ...importing(name), ...files })).toEqual(['found']);
});

/** Builds as grading does, for a course that offers version 1 of a package with a base. */
function gradeWithBase(base, range) {
  const paths = options({ paths: { '@/*': [`\${configDir}/lib/*`] } });
  const packages = folderWith({
    'node_modules/@course/base/package.json': JSON.stringify({ name: '@course/base', version: '1.0.0' }),
    'node_modules/@course/base/tsconfig.json': paths,
    'secret.json': paths,
  });
  const root = folderWith({
    ...importing('@/words'),
    'package.json': JSON.stringify({ devDependencies: { '@course/base': range } }),
    'tsconfig.json': options({}, { extends: base }),
  });
  const entryPath = join(root, 'src/raft.ts');
  return bundleSubmission({ entry: RAFT_ENTRY, entryPath, root, top: root, grading: { packages }, replacements: {} });
}

test('in grading, a base comes from the course’s packages, and from nowhere beside them', async () => {
  expect((await gradeWithBase('@course/base/tsconfig.json', '^1')).code).toContain('found');
  await expect(gradeWithBase('@course/base/../../../secret.json', '^1')).rejects.toThrow('Could not resolve "@/words"');
});

test('an alias that may come from a base that the course lacks is no build error', async () => {
  await expect(gradeWithBase('@course/base', '^2')).rejects.toMatchObject({
    code: 'unoffered-package',
    message: 'the code needs @course/base@^2 from npm, which the course does not offer',
  });
});

test('an alias to nothing is not called a missing package', async () => {
  const files = { ...importing('@/wrods'), 'tsconfig.json': options({ paths: { '@/*': ['./lib/*'] } }) };
  await expect(printedBy(files)).rejects.toThrow(
    '"paths" in tsconfig.json leads to lib/wrods, where there is no module',
  );
});

test('an alias does not lead into the packages of somebody else', async () => {
  const other = folderWith({ 'node_modules/secret/index.js': "export const word = 'secret';" });
  const files = {
    ...importing('w'),
    'tsconfig.json': options({ paths: { w: [join(other, 'node_modules/secret/index.js')] } }),
  };
  await expect(printedBy(files)).rejects.toThrow('Could not resolve "w"');
});

test('an edit of a base makes a new build', async () => {
  const folder = folderWith({
    ...importing('words'),
    'other/words.ts': "export const word = 'other';",
    'tsconfig.json': options({}, { extends: './config/base.json' }),
    'config/base.json': options({ baseUrl: '../lib' }),
  });
  const inputs = async () => (await new TypeScriptSubmission(folder, {}).load([RAFT_ENTRY])).inputs;
  expect(await inputs()).toContain(join(folder, 'lib/words.ts'));
  writeFileSync(join(folder, 'config/base.json'), options({ baseUrl: '../other' }));
  expect(await inputs()).toContain(join(folder, 'other/words.ts'));
});

test.each([
  [options({ target: 'ES2023', strict: true, experimentalDecorators: false }), []],
  [options({ target: 'es2016', useDefineForClassFields: true }), []],
  [options({ target: 'es2016' }), ['"target"']],
  [
    options({ useDefineForClassFields: false, experimentalDecorators: true }),
    ['"useDefineForClassFields"', '"experimentalDecorators"'],
  ],
  [options({}, { extends: './gone.json' }), ["extends './gone.json', which labs cannot find"]],
  ['{ "compilerOptions": ', ['not valid JSON']],
])('%s gets the notes %j', (text, parts) => {
  const folder = folderWith({ 'tsconfig.json': text });
  expect(readTsconfig(join(folder, 'raft.ts'), folder).notes).toEqual(
    parts.map((part) => expect.stringContaining(part)),
  );
});

test('labs test prints the note', async () => {
  const cwd = folderWith({ 'raft.ts': MAKE_RAFT, 'tsconfig.json': options({ experimentalDecorators: true }) });
  const { stderr } = await labs(['test', '2A/initial-election', '--seeds', '1'], { cwd });
  expect(stderr).toContain(
    'note: labs ignores "experimentalDecorators" in tsconfig.json: decorators are the standard ones',
  );
});
