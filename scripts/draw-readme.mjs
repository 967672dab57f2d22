// Makes the pictures of the README and the manual. Needs Go and Chromium. `npm run picture -- tutorial` makes only those of
// the tutorial; the other names are `run` and `ui`. The text of each page is stored, too. `--check` writes nothing, and fails
// if a page has another text now.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';

const LABS = join(process.cwd(), 'bin/labs.js');
const PICTURES = { run: drawRun, ui: drawUi, tutorial: drawTutorial };

const isCheck = process.argv.includes('--check');
const named = process.argv.slice(2).filter((word) => word !== '--check');
const names = named.length > 0 ? named : Object.keys(PICTURES);
const unknown = names.find((name) => !Object.hasOwn(PICTURES, name));
if (unknown !== undefined) throw new Error(`expected ${Object.keys(PICTURES).join(', ')}, but got '${unknown}'`);

const folder = mkdtempSync(join(tmpdir(), 'labs-readme-'));
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM_PATH ?? '/usr/bin/chromium',
  args: [
    '--headless',
    '--no-sandbox',
    '--disable-gpu',
    '--disable-quic',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
  ],
});
try {
  const page = await browser.newPage({ colorScheme: 'light' });
  page.setDefaultTimeout(300_000);
  for (const name of names) await PICTURES[name](page);
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
if (!isCheck) console.log('wrote the pictures into docs');

/** Writes a picture and its text, or compares the text with the stored one. */
async function shoot(page, path) {
  for (const frame of page.frames().slice(1)) await frame.locator('.row').first().waitFor();
  const texts = await Promise.all(page.frames().map((frame) => frame.locator('body').innerText()));
  // The search goes on while the page is open.
  const lines = texts
    .join('\n')
    .replaceAll(folder, '')
    .replaceAll(/labs-demo-\w+| --go [\d.]+/g, '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('Search: '));
  const stored = `tests/fixtures/pictures/${basename(path, '.png')}.txt`;
  if (isCheck) {
    const before = readFileSync(stored, 'utf8').trimEnd().split('\n');
    const at = [...lines, undefined].findIndex((line, place) => line !== before[place]);
    if (at < 0) return;
    console.error(`${path} is stale: it shows '${before[at]}', and the page '${lines[at]}'. Run \`npm run picture\`.`);
    process.exitCode = 1;
  } else {
    writeFileSync(stored, `${lines.join('\n')}\n`);
    await page.screenshot({ path });
  }
}

/** Takes a picture of the page that a command writes for `--html`. */
async function drawPage(page, words, { cwd, path, viewport }) {
  const file = join(folder, basename(path, '.png').concat('.html'));
  // `labs explain` exits with 1 for a run that fails.
  spawnSync(process.execPath, [LABS, ...words, '--html', file], { cwd });
  await page.setViewportSize(viewport);
  await page.goto(pathToFileURL(file).href);
  await page.locator('.row').first().waitFor();
  await shoot(page, path);
}

/** Opens `labs ui`, and takes a picture when `prepare` has ended. */
async function drawLivePage(page, words, { cwd, path, viewport }, prepare = async () => {}) {
  const child = spawn(process.execPath, [LABS, 'ui', ...words, '--no-open'], { cwd });
  try {
    await page.setViewportSize(viewport);
    await page.goto(/http:[\w/.:-]+/.exec(await once(child.stdout, 'data'))[0]);
    await page.getByText('Up to date').waitFor();
    await prepare();
    await shoot(page, path);
  } finally {
    child.kill();
  }
}

function drawRun(page) {
  return drawPage(page, ['demo', 'K01'], { path: 'docs/run-page.png', viewport: { width: 1400, height: 1010 } });
}

async function drawUi(page) {
  const cwd = join(folder, '6.5840');
  execFileSync(process.execPath, ['scripts/go-since-2025.mjs', cwd]);
  const tests = ['raft/election', 'raft/persistence/persist-1', 'raft/persistence/figure-8-commit'];
  writeFileSync(join(cwd, 'grading.config.json'), '{ "version": 1, "course": "2026", "seeds": 1 }');
  await drawLivePage(page, tests, { cwd, path: 'docs/ui.png', viewport: { width: 1540, height: 900 } }, async () => {
    const file = join(cwd, 'src', 'raft1', 'replication.go');
    writeFileSync(file, readFileSync(file, 'utf8').replace(' && rf.log.term(n) == rf.currentTerm', ''));
    await page.getByText('See where it goes wrong').click();
    for (const text of ['Your last change', 'Up to date']) await page.getByText(text).waitFor();
    // The local variables come last, from a replay.
    await page
      .locator('iframe.drawn')
      .contentFrame()
      .locator('.proved', { hasText: /\bn = \d/ })
      .waitFor();
  });
}

async function drawTutorial(page) {
  const cwd = join(folder, 'practice');
  const test = 'maelstrom/lin-kv';
  execFileSync(process.execPath, [LABS, 'demo', '--exercise', cwd]);
  const run = { cwd, path: 'docs/tutorial-run.png', viewport: { width: 1400, height: 960 } };
  await drawPage(page, ['explain', `${test}@1v5`], run);
  await drawLivePage(page, [test], { cwd, path: 'docs/tutorial-ui.png', viewport: { width: 1300, height: 440 } });
}
