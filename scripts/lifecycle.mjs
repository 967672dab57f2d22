// The lifecycle scripts of the package: `prepare`, `prepack` and `postpack`.
//
// An installed labs needs no script, but npm 11 and later warn of a `prepare` in an archive. So archives have none.
import { execSync } from 'node:child_process';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';

/** The place of package.json while npm packs. */
const SAVED = 'node_modules/.package.json.saved';

const { env } = process;
const here = realpathSync('.');
const text = readFileSync('package.json', 'utf8');

/** Runs npm in this folder, also during a global installation, whose settings it would inherit. */
function npm(command) {
  const local = {
    npm_config_global: 'false',
    npm_config_location: 'project',
    npm_config_dry_run: 'false',
    npm_config_allow_scripts: undefined,
  };
  // `npm pack` prints the name of the archive, which scripts read.
  execSync(`npm ${command}`, { env: { ...env, ...local }, stdio: ['ignore', process.stderr, process.stderr] });
}

function build() {
  if (!existsSync('node_modules/typescript')) npm('ci --include=dev --ignore-scripts --no-audit --no-fund');
  npm('run build');
  npm('run record');
}

async function removeScripts() {
  const { withoutLifecycle } = await import('../src/class/workspaces/pack-tool.ts');
  writeFileSync('package.json', withoutLifecycle(text));
}

/**
 * To get the development packages of a git address, npm runs `npm install` in a temporary clone. Up to npm 11 that inherits
 * `--global`, and links the clone where the package belongs. The package would be deleted with the clone.
 * The dependencies are safe only because npm unpacks a package with `bundleDependencies` before them.
 */
function removeGlobalLink() {
  const folder = join(env.npm_config_global_prefix ?? '', process.platform === 'win32' ? '' : 'lib', 'node_modules');
  const path = join(folder, JSON.parse(text).name);
  if (!lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() || !existsSync(path) || realpathSync(path) !== here)
    return;
  unlinkSync(path);
  mkdirSync(path);
}

const isTemporaryClone = basename(here).startsWith('git-clone') && here.includes('_cacache');

if (env.npm_lifecycle_event === 'postpack') {
  renameSync(SAVED, 'package.json');
} else if (env.npm_lifecycle_event === 'prepack') {
  build();
  writeFileSync(SAVED, text);
  await removeScripts();
} else if (!isTemporaryClone) {
  build();
} else if (realpathSync(env.INIT_CWD) !== here) {
  // npm runs `prepare` twice there: for its own `npm install` in the clone, and now, before it packs.
  removeGlobalLink();
  build();
  await removeScripts();
}
