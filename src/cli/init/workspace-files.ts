import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../base/package-path.ts';
import type { Course } from '../../labs/courses/course.ts';
import { LABS } from '../../labs/registry.ts';
import { packTool } from '../pack-tool.ts';

/** Modules of the SDK that are copied into a workspace, so that an editor can check the code without any installation. */
const SDK_MODULES = [
  'rpc',
  'fnv1a',
  'scenario',
  'lab',
  ...LABS.flatMap(({ entries }) => entries.map(({ name }) => name)),
];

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
export function addTool(folder: string, { isForClass = false } = {}): void {
  mkdirSync(join(folder, '.labs'));
  writeFileSync(join(folder, '.labs', 'labs.tgz'), packTool({ isForClass }));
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
  const settings = readFileSync(packagePath('templates', 'workspace', 'tsconfig.json'), 'utf8');
  writeFileSync(join(folder, 'tsconfig.json'), settings.replace('"./types/labs/*"', '$&, "./*/lab.ts"'));
}

const TEST_FILE_START = `// The labs' tests and your scenarios, for Vitest. Run \`npm install\` once, and then \`npx vitest\`.
import { openLabs } from 'labs-6824/vitest';
import { describe, test, vi } from 'vitest';

// labs has its own limits for code that hangs.
vi.setConfig({ testTimeout: 0 });

const { testsOf, run } = await openLabs(import.meta.url);
`;

/** Writes the file with which Vitest runs the labs. Each part has a line, because editors find suites without running the file. */
export function writeTestFile(workspace: string, { parts }: Course): void {
  const escaped = (text: string): string => text.replaceAll(/['\\]/g, '\\$&');
  const suites = parts.map(
    ({ id, title }) => `describe('${id} ${escaped(title)}', () => test.for(testsOf('${id}'))('%s', run));\n`,
  );
  writeFileSync(join(workspace, 'labs.test.ts'), `${TEST_FILE_START}\n${suites.join('')}`);
}
