import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LabsError } from '../../../../src/base/errors.ts';
import { isLeftover } from '../../../../src/base/is-leftover.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { realPath } from '../../../../src/base/paths.ts';
import { type Elsewhere, refuseGiveaways } from '../../../../src/class/workspaces/refuse-giveaways.ts';
import { stubsToPublish } from '../../../../src/class/workspaces/stubs-to-publish.ts';
import type { Language } from '../../../../src/sdk/lab.ts';
import { folderWith } from '../../../cli/labs.ts';

const DECLARED = {
  name: 'pb',
  title: 'Primary and backup',
  nodes: { server: { make: 'makeServer', count: 3 }, views: { make: 'makeViewService', count: 1 } },
  clerk: { make: 'makeClerk' },
  parts: {},
};

/** A copy of the example. */
function example() {
  const lab = join(realPath(folderWith({})), 'pb');
  cpSync(packagePath('templates', 'lab', 'pb'), lab, { recursive: true });
  const place = (way: string): string => {
    mkdirSync(dirname(join(lab, way)), { recursive: true });
    return join(lab, way);
  };
  return {
    place,
    read: (way: string) => readFileSync(join(lab, way), 'utf8'),
    write: (way: string, text: string | Buffer) => writeFileSync(place(way), text),
    publish(language: Language = 'typescript', others: string[] = [], elsewhere?: Elsewhere) {
      const { files, leftOut } = stubsToPublish(lab, language);
      const shared = refuseGiveaways(lab, DECLARED, { language, stubs: files, others: others.map(place) }, elsewhere);
      return { ways: [...files.keys()], leftOut, shared };
    },
  };
}

test('the example shares its protocol with the solution, although a bug is planted there in Go', () => {
  const { publish } = example();
  expect(publish()).toMatchObject({ leftOut: [], shared: ['pb.ts', 'protocol.ts'] });
  expect(publish('go')).toMatchObject({ leftOut: [], shared: ['pb/protocol.go'] });
});

test.for(
  `a.ts~|a.ts.~2~|#a.ts#|.#a.ts|.a.ts.swp|.a.ts.un~|a.ts.orig|a.go.rej|a.bak|a.old.ts|a.ts.save.1|a.ts-e|a.ts,v|a.ts.r12|a.ts.mine-2
  |a.ts___jb_tmp___|a_BACKUP_41.ts|a.ts.LOCAL.41.ts|a copy.ts|a copy 2.go|a - Copy.ts|a (1).ts|a 2.ts|Copy of a.ts|a.js.map|fix.patch
  |a (Ann's conflicted copy 2027-01-05).ts|a.sync-conflict-20270105-1-X.ts|._a.ts|.DS_Store|Thumbs.db|.nfs0001|.history|.idea|.git|.jj|.env`.split(
    /\s*\|/,
  ),
)('%s is a leftover', (name) => expect(isLeftover(name)).toBe(true));

test.for(
  `backup.ts primary-backup.go backup copy.ts old.ts save.ts a.d.ts a.test.ts a.scenario.ts a_test.go go.mod go.sum a.json.ts a.pb.go
  README.md Makefile .gitignore .editorconfig .prettierrc.json`.split(/\s+/),
)('%s is no leftover', (name) => expect(isLeftover(name)).toBe(false));

const DISGUISES: Record<string, (code: string) => string | Buffer> = {
  same: (code) => code,
  windows: (code) => `\uFEFF${code.replaceAll('\n', '\r\n')}`,
  formatted: (code) => code.replaceAll('  ', '\t').replaceAll("'", '"').replaceAll(';\n', '\n'),
  earlier: (code) => code.replaceAll(/^(.*\n)((?:.*\n){9})/gm, '$2'),
  commented: (code) => code.replaceAll(/^/gm, '// '),
  diff: (code) => code.replaceAll(/^/gm, '-'),
  quoted: (code) => JSON.stringify({ sourcesContent: [code] }),
  notes: (code) => `# To do\n\n\`\`\`\n${code}\`\`\`\n`,
  packed: (code) => gzipSync(code),
  utf16: (code) => Buffer.from(code, 'utf16le'),
};

test('a secret under any name and in any form is left out and named, or refused', async () => {
  const secret = fc.constantFrom(
    'solution/server.ts',
    'solution/store.ts',
    'go/solution/pb/server.go',
    'hidden.ts',
    'bugs.json',
  );
  const name = fc.stringMatching(
    /^(old\/|\.cache\/)?[.#]?(server|store|x)[a-z\d _-]{1,4}\.(ts|go|js|md|txt)(~|\.[a-z]{1,4})?$/,
  );
  const disguise = fc.constantFrom(...Object.keys(DISGUISES));
  const language = fc.constantFrom<Language>('typescript', 'go');
  const property = fc.property(secret, name, disguise, language, fc.boolean(), (from, way, form, given, isLink) => {
    const { read, write, place, publish } = example();
    const { ways } = publish(given);
    const stub = `${given === 'go' ? 'go/' : ''}stubs/${way}`;
    write(isLink ? '../elsewhere' : stub, DISGUISES[form](read(from)));
    if (isLink) symlinkSync(place('../elsewhere'), place(stub));
    try {
      expect(publish(given)).toMatchObject({ ways, leftOut: [expect.toBeOneOf([way, dirname(way)])] });
    } catch (error) {
      if (!(error instanceof LabsError)) throw error;
      expect(error.message).toContain(way);
    }
  });
  await fc.assert(property, { numRuns: 40 });
});

type Change = (lab: ReturnType<typeof example>) => void;

const link =
  (way: string, target: string): Change =>
  ({ place }) =>
    symlinkSync(target, place(way));

test.for<[string, Change, string]>([
  [
    'a forgotten stub',
    ({ read, write }) => write('stubs/server.ts', read('solution/server.ts')),
    'has all the code of',
  ],
  [
    'bodies in comments',
    ({ read, write }) =>
      write('stubs/clerk.ts', read('stubs/clerk.ts') + DISGUISES.commented(read('solution/clerk.ts'))),
    'has all the code of',
  ],
  [
    'nothing to write',
    ({ place, write }) => {
      cpSync(place('solution'), place('stubs'), { recursive: true });
      write('bugs.json', '[]');
    },
    'has all the code of',
  ],
  [
    'a conflict',
    ({ write }) => write('stubs/clerk.ts', '<<<<<<< HEAD\n=======\nsolved\n>>>>>>> main\n'),
    'merge conflict',
  ],
  ['a link to nothing', link('stubs/a.ts', 'b.ts'), 'is a link to nothing'],
  ['a link to itself', link('stubs/a.ts', 'a.ts'), 'is a link to nothing'],
  ['a link to the lab', link('stubs/up', '..'), 'a folder that contains it'],
  ['a link to the solution', link('stubs/lib', '../solution'), 'students must not get'],
  ['a link to the hidden tests', link('stubs/a.ts', '../hidden.ts'), 'students must not get'],
  ['a link out of the course', link('stubs/a.md', packagePath('README.md')), 'lies outside of'],
])('stubs with %s are refused', ([, change, words]) => {
  const lab = example();
  change(lab);
  expect(() => lab.publish()).toThrow(words);
});

test.for([
  ['one line has changed', (text) => text.replace('PING_MS', 'PING_MS + 1')],
  ['has grown', (text) => `${text}console.log('one');\nconsole.log('two');\n`],
] as const)('a stub that was never emptied is refused although its solution %s', ([, change]) => {
  const { read, write, publish } = example();
  write('stubs/server.ts', read('solution/server.ts'));
  write('solution/server.ts', read('solution/server.ts').replace(/\nexport function makeServer[\s\S]*/, change));
  expect(publish).toThrow(/server.ts has nearly all the code of/);
});

test.for(['mine/extra.ts', 'secrets.ts'])(
  'a copy of %s is refused if the config or a hidden test makes it a secret',
  (way) => {
    const { place, write, publish } = example();
    for (const each of [way, 'stubs/notes.ts']) write(each, 'export const answers = [6, 8, 2, 4];\n');
    expect(publish().ways).toContain('notes.ts');
    const elsewhere = { solutions: [place('mine')], hidden: [place('secrets.ts')] };
    expect(() => publish('typescript', [], elsewhere)).toThrow(/notes.ts has the code of/);
  },
);

test('a file that lab.ts imports may be a shared stub, but no other file of the solution', () => {
  const { read, write, publish } = example();
  for (const name of ['protocol.ts', 'store.ts']) write(name, read(`solution/${name}`));
  expect(publish('go', ['protocol.ts']).leftOut).toEqual([]);
  expect(() => publish('go', ['store.ts'])).toThrow('students must not get');
});

test('a clerk may be given, a solution may be a whole workspace, and compiled code stays behind', () => {
  const { read, write, publish } = example();
  write('stubs/clerk.ts', read('solution/clerk.ts'));
  for (const way of ['lab.ts', 'stubs/server.ts']) write(`solution/pb/${way}`, read(way));
  write('stubs/dist/server.js', 'export function makeServer(a){}');
  expect(publish('typescript', ['lab.ts'])).toMatchObject({
    leftOut: ['dist/server.js'],
    shared: ['clerk.ts', 'pb.ts', 'protocol.ts'],
  });
});
