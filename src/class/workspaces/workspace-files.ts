import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../base/package-path.ts';
import { realPath } from '../../base/paths.ts';
import { writeWhole } from '../../base/write-whole.ts';
import type { Course, Part } from '../../labs/courses/course.ts';
import { LABS, PARTS } from '../../labs/registry.ts';
import { packTool } from './pack-tool.ts';

/** Modules of the SDK that are copied into a workspace, so that an editor can check the code without any installation. */
const SDK_MODULES = [
  'rpc',
  'fnv1a',
  'scenario',
  'lab',
  ...LABS.flatMap(({ entries }) => entries.map(({ name }) => name)),
];

/** The place of a workspace's copy of `labs`. */
export const TOOL = '.labs/labs.tgz';

export function copyTemplate(name: string, folder: string): void {
  const template = packagePath('templates', name);
  cpSync(template, folder, { recursive: true, filter: (path) => !path.endsWith('gitignore') });
  // npm never packs a file named .gitignore, so the template's file has another name.
  writeFileSync(join(folder, '.gitignore'), readFileSync(join(template, 'gitignore')));
}

/**
 * Adds a copy of this `labs`, on which the workspace's package.json depends. An address would not do: a runner of GitHub
 * reaches neither a clone on this disk nor a private repository, and the package is in no registry.
 */
export function addTool(folder: string, leftOut: Parameters<typeof packTool>[0] = {}): void {
  mkdirSync(join(folder, '.labs'));
  writeFileSync(join(folder, TOOL), packTool(leftOut));
}

/** With its code and a package.json, the folder of the types is also the package `labs`, which the student's own tests import. */
export function addSdk(folder: string): void {
  const sdk = join(folder, 'types', 'labs');
  mkdirSync(sdk, { recursive: true });
  for (const name of ['globals.d.ts', 'node.d.ts']) cpSync(packagePath('src', 'sdk', name), join(sdk, name));
  for (const name of SDK_MODULES) {
    cpSync(packagePath('dist', 'sdk', `${name}.d.ts`), join(sdk, `${name}.d.ts`));
    const code = readFileSync(packagePath('dist', 'sdk', `${name}.js`), 'utf8').replace(
      /^\/\/# sourceMappingURL=.*/m,
      '',
    );
    // A search for the student's code would take a raft.js for it.
    writeFileSync(join(sdk, `${name}.sdk.js`), code.replaceAll(/(from ['"]\.\/\w+)\.js/g, '$1.sdk.js'));
  }
  const exports = { './*': { types: './*.d.ts', default: './*.sdk.js' } };
  const manifest = { name: 'labs', private: true, type: 'module', exports };
  writeFileSync(join(sdk, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
}

/** Adds the types for a lecturer's labs. With them, `labs/pb` has the types that `pb/lab.ts` exports. */
export function addLabTypes(folder: string): void {
  addSdk(folder);
  cpSync(packagePath('templates', 'workspace', 'tsconfig.json'), join(folder, 'tsconfig.json'));
  findLabTypes(folder);
}

/** Extends the paths in a workspace's tsconfig.json, if they are still ours. */
export function findLabTypes(folder: string): void {
  edit(join(folder, 'tsconfig.json'), (text) => text.replace('["./types/labs/*"]', '["./types/labs/*", "./*/lab.ts"]'));
}

/** A lab's copy of its stubs lacks the earlier labs that these import. */
export function excludeStubs(workspace: string): void {
  edit(join(workspace, 'tsconfig.json'), (text) => text.replace('"labs.test.ts"]', '"labs.test.ts", "*/stubs"]'));
}

function edit(path: string, change: (text: string) => string): void {
  const text = existsSync(path) ? readFileSync(path, 'utf8') : undefined;
  if (text !== undefined && change(text) !== text) writeWhole(realPath(path), change(text));
}

const TEST_FILE_START = `// The labs' tests and your scenarios, for Vitest. Run \`npm install\` once, and then \`npx vitest\`.
import { openLabs } from 'labs-6824/vitest';
import { describe, test, vi } from 'vitest';

// labs has its own limits for code that hangs.
vi.setConfig({ testTimeout: 0 });

const { testsOf, run } = await openLabs(import.meta.url);
`;

/** Writes the file with which Vitest runs the labs. Each part has a line, because editors find suites without running the file. */
export function writeTestFile(workspace: string, { parts }: Pick<Course, 'parts'>): void {
  writeFileSync(join(workspace, 'labs.test.ts'), `${TEST_FILE_START}\n${parts.map(suiteOf).join('')}`);
}

/** Adds the lines that this file lacks for a lecturer's parts, if the workspace still has it. */
export function addSuites(workspace: string, { parts }: Course): void {
  const own = parts.filter(({ name }) => !PARTS.some((ours) => ours.name === name));
  edit(join(workspace, 'labs.test.ts'), (text) => {
    const absent = own.filter(({ id }) => !new RegExp(`testsOf\\(['"]${id}['"]`).test(text));
    return text.includes('openLabs(') ? text + absent.map(suiteOf).join('') : text;
  });
}

function suiteOf({ id, title }: Part): string {
  return `describe('${id} ${title.replaceAll(/['\\]/g, '\\$&')}', () => test.for(testsOf('${id}'))('%s', run));\n`;
}
