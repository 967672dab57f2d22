import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../cli/labs.ts';
import { runReference } from '../scenario/services/run-scenario.ts';
import { ECHO, ELECTION, MAKE_RAFT, printedBy } from './answers.ts';

const CLASSES = {
  'main.mjs': `import { others } from './other.mjs'; import old from './old.cjs';
    class Vote { static early = this.name; static make() { return new Vote(); } }
    class Entry extends (function () { return Object; })() {}
    class _Hidden2 { static self = _Hidden2; }
    class Own { static name() { return Own && 'method'; } }
    class Field { static name = Field && 'field'; }
    const Plain = class {}, Outer = class _Outer { static self = _Outer; };
    const local = () => { class Vote { self = Vote; } return Vote; };
    const all = [Vote, Entry, _Hidden2, Field, Plain, Outer, local(), ...others, old];
    console.error([Vote.early, Own.name(), ...all.map(({ name }) => name)].join()); ${MAKE_RAFT}`,
  'other.mjs':
    'class Vote { self = Vote; } class Entry {} const Plain = class {}; export const others = [Vote, Entry, Plain];',
  'old.cjs': 'class Entry {} module.exports = Entry;',
};

describe.each([
  ['a lab', ELECTION],
  ['Gossip Glomers', ECHO],
])('in %s', (_, labTest) => {
  test('classes have the names that they have in Node', async () => {
    const real = folderWith({ ...CLASSES, 'main.mjs': CLASSES['main.mjs'].replace('console.error', 'console.log') });
    const names = execFileSync(process.execPath, [join(real, 'main.mjs')], { encoding: 'utf8' }).trim();
    expect(await printedBy(CLASSES, { test: labTest })).toEqual([names]);
  });

  test('every import and every call runs, as in Node, whatever is said about its side effects', async () => {
    const files = {
      'main.ts': `import './register.ts'; /* @__PURE__ */ console.error('call'); ${MAKE_RAFT}`,
      'register.ts': "console.error('import'); export {};",
      'package.json': '{ "type": "module", "sideEffects": false }',
    };
    expect(await printedBy(files, { test: labTest })).toEqual(['import', 'call']);
  });

  test('an import finds a file whose accents macOS has stored as separate characters', async () => {
    const files = {
      'main.ts': `import './début.ts'; ${MAKE_RAFT}`,
      ['début.ts'.normalize('NFD')]: "console.error('a');",
    };
    expect(await printedBy(files, { test: labTest })).toEqual(['a']);
  });

  test('using disposes of its values', async () => {
    const code = `(async () => {
      using first = { [Symbol.dispose]: () => console.error('first') };
      await using second = { [Symbol.asyncDispose]: async () => console.error('second') };
      Promise.withResolvers();
    })(); ${MAKE_RAFT}`;
    expect(await printedBy({ 'main.ts': code }, { test: labTest })).toEqual(['second', 'first']);
  });

  test('only the file that Node would start is require.main', async () => {
    const files = {
      'main.ts': `import './old.cjs'; console.error('entry', require.main === module); ${MAKE_RAFT}`,
      'old.cjs': "console.error('imported', module == require.main, require.main !== module);",
    };
    const isProgram = labTest === ECHO;
    expect(await printedBy(files, { test: labTest })).toEqual(['imported false true', `entry ${isProgram}`]);
  });
});

test('import.meta tells a program from the modules that it imports', async () => {
  const print = (name) =>
    `console.error('${name}', import.meta.main, import.meta.url === 'file://' + process.argv[1]);`;
  const files = { 'main.ts': `import './other.ts'; ${print('entry')}`, 'other.ts': print('imported') };
  expect(await printedBy(files, { test: ECHO })).toEqual(['imported false false', 'entry true true']);
});

test('a failure names a delay of NaN', async () => {
  const root = folderWith({
    'raft.ts': `import { DELAY } from './timing.ts'; export const BEAT = 100; setTimeout(() => {}, DELAY); ${MAKE_RAFT}`,
    'timing.ts': "import { BEAT } from './raft.ts'; export const DELAY = 3 * BEAT;",
  });
  const { failure } = await runReference(ELECTION, [], {}, 1, root);
  expect(JSON.stringify(failure)).toContain('set a timer with the delay NaN');
});

test('a lab is told that it cannot await at its top level', async () => {
  await expect(printedBy({ 'raft.ts': `await 1; ${MAKE_RAFT}` })).rejects.toThrow(
    'cannot use await at their top level',
  );
});
