import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { RAFT_ENTRY } from '../../../../src/labs/raft/entry.ts';
import { bundleSubmission } from '../../../../src/languages/typescript/build/bundle.ts';
import { PackageLookup } from '../../../../src/languages/typescript/build/npm-packages.ts';
import { loadBundle } from '../../../../src/languages/typescript/vm-host.ts';

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'npm-packages-'));
});

afterEach(() => rmSync(root, { recursive: true }));

/** The error of a submission that imports a package with these files; undefined when it loads. */
async function errorWith(files: Record<string, string>): Promise<string | undefined> {
  const raft =
    "import value from 'package'; if (value !== 'fine') throw new Error(value); export const makeRaft = () => ({});";
  for (const [path, content] of Object.entries({ '../../raft.js': raft, ...files })) {
    const file = join(root, 'node_modules', 'package', path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
  const bundle = await bundleSubmission({
    entry: RAFT_ENTRY,
    entryPath: join(root, 'raft.js'),
    root,
    replacements: {},
  });
  return loadBundle({ code: bundle.code, fileName: 'bundle.js' })?.message;
}

test('a package with a variant for browsers is taken in that one, as nanoid', async () => {
  const exports = { browser: './browser.js', default: './node.js' };
  const error = await errorWith({
    'package.json': JSON.stringify({ type: 'module', exports }),
    'browser.js': "export default 'fine'",
    'node.js': "import 'node:crypto'; export default 'for Node'",
  });
  expect(error).toBeUndefined();
});

test('a package may do without a module of Node in browsers, as seedrandom', async () => {
  const error = await errorWith({
    'package.json': JSON.stringify({ main: 'index.js', browser: { crypto: false } }),
    'index.js': "module.exports = require('crypto').randomBytes === undefined ? 'fine' : 'for Node'",
  });
  expect(error).toBeUndefined();
});

test('a package may ask whether this is production, and for the global object, as immer and lodash', async () => {
  const error = await errorWith({
    'package.json': '{}',
    'index.js':
      "module.exports = process.env.NODE_ENV === 'production' && global.Object === Object ? 'fine' : 'strange'",
  });
  expect(error).toBeUndefined();
});

test('a package that needs real files does not build', async () => {
  const files = { 'package.json': '{}', 'index.js': "module.exports = require('fs').readFileSync('a')" };
  await expect(errorWith(files)).rejects.toThrow("'fs' is a part of Node that a simulated server does not have");
});

test('a package can require a simulated module, and may rely on sloppy mode', async () => {
  const code = "Emitter = require('events'); with (new Emitter()) module.exports = emit('a') || 'fine'";
  expect(await errorWith({ 'package.json': '{}', 'index.js': code })).toBeUndefined();
});

test.each([
  [{}, 'Error: EventEmitter'],
  [{ events: '3' }, 'Error: of npm'],
])(
  'a package called events replaces the module of Node only if it is among the dependencies %j',
  async (dependencies, error) => {
    const files = {
      'package.json': JSON.stringify({ dependencies }),
      'index.js': "module.exports = require('events').name",
      '../events/index.js': "exports.name = 'of npm'",
    };
    expect(await errorWith(files)).toBe(error);
  },
);

test('a build reads each package.json only once', () => {
  mkdirSync(join(root, 'node_modules', 'word'), { recursive: true });
  const write = (version) => {
    writeFileSync(join(root, 'package.json'), JSON.stringify({ dependencies: { word: version } }));
    writeFileSync(join(root, 'node_modules', 'word', 'package.json'), JSON.stringify({ version }));
  };
  const ask = (lookup) => [lookup.declaredRange('word', join(root, 'raft.ts')), lookup.offeredAs('word', '^1')];
  const lookup = new PackageLookup(root, root);
  write('1.0.0');
  expect(ask(lookup)).toEqual(['1.0.0', 'word']);
  write('2.0.0');
  expect(ask(lookup)).toEqual(['1.0.0', 'word']);
  expect(ask(new PackageLookup(root, root))).toEqual(['2.0.0', undefined]);
});
