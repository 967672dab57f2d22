// Makes the pictures of the README: `labs ui` after a bug has been saved in Go, and the page of `labs demo K01`. Needs Go and Chromium.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';

const PICTURE = 'docs/run-page.png';
const UI_PICTURE = 'docs/ui.png';
const VIEWPORT = { width: 1400, height: 1010 };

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
  const file = join(folder, 'run.html');
  execFileSync(process.execPath, ['bin/labs.js', 'demo', 'K01', '--html', file], { stdio: 'ignore' });
  const page = await browser.newPage({ viewport: VIEWPORT, colorScheme: 'light' });
  await page.goto(pathToFileURL(file).href);
  await page.locator('.row').first().waitFor();
  await page.screenshot({ path: PICTURE });
  await drawUi(page, join(folder, '6.5840'));
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
console.log(`wrote ${PICTURE} and ${UI_PICTURE}`);

async function drawUi(page, code) {
  execFileSync(process.execPath, ['scripts/go-since-2025.mjs', code]);
  const tests = ['raft/election', 'raft/persistence/persist-1', 'raft/persistence/figure-8-commit'];
  writeFileSync(join(code, 'grading.config.json'), '{ "version": 1, "course": "2026", "seeds": 1 }');
  const child = spawn(process.execPath, [join(process.cwd(), 'bin/labs.js'), 'ui', ...tests, '--no-open'], {
    cwd: code,
  });
  try {
    page.setDefaultTimeout(300_000);
    await page.setViewportSize({ width: 1540, height: 900 });
    await page.goto(/http:[\w/.:-]+/.exec(await once(child.stdout, 'data'))[0]);
    await page.getByText('Up to date').waitFor();
    const file = join(code, 'src', 'raft1', 'replication.go');
    writeFileSync(file, readFileSync(file, 'utf8').replace(' && rf.log.term(n) == rf.currentTerm', ''));
    await page.getByText('See where it goes wrong').click();
    for (const text of ['Your last change', 'Up to date']) await page.getByText(text).waitFor();
    await page.locator('iframe.drawn').waitFor();
    await page.screenshot({ path: UI_PICTURE });
  } finally {
    child.kill();
  }
}
