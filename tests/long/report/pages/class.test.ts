import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { LOCK_NAME } from '../../../../src/class/run/run-folder.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { folderWith, IDLE_RAFT, labs, raftModule, startLabs } from '../../../cli/labs.ts';
import { expectSoundLayout } from '../../../ui/layout.ts';
import { addressOf, type OpenUi, openUi, PATIENT } from '../../../ui/start-ui.ts';

const MARKUP = '<img src=x onerror=alert(1)>';
const TEST = '2A/initial-election';
const STUBS = Array.from({ length: 145 }, (_, place) => `s${100 + place}`);

describe.skipIf(!hasChromium('a class of 150'))('a class of 150', () => {
  // Students with the same files share their runs, so that this class is graded in seconds.
  const folder = folderWith({
    'grading.config.json': JSON.stringify({
      version: 1,
      course: '2022',
      seeds: 1,
      parts: { '2A': { points: 2, tests: { [TEST]: 2 } } },
    }),
    'roster.csv': [
      'id,name,login,group,excused',
      'absent,,,,',
      'correct,,ada99,red,',
      'ill,,,,yes',
      `thrower,${MARKUP},,,`,
      'typo,Díaz,,,',
      ...STUBS.map((id) => `${id},,,,`),
    ].join('\n'),
    'class/thrower/raft.ts': raftModule(
      `setTimeout(() => { throw new Error('${MARKUP}'); }, 5);\nreturn ${IDLE_RAFT};`,
    ),
    'class/typo/raft.ts': `export = ${MARKUP}`,
    ...Object.fromEntries(STUBS.map((id) => [`class/${id}/raft.ts`, raftModule(`return ${IDLE_RAFT};`)])),
  });
  const journalPath = join(folder, 'run', 'journal.jsonl');
  const lockPath = join(folder, 'run', LOCK_NAME);
  let unwritten = '';
  let browser: Browser;
  let ui: OpenUi;
  let page: Page;
  beforeAll(async () => {
    cpSync(packagePath('reference', 'labs'), join(folder, 'class', 'correct'), { recursive: true });
    const options = ['--parts', '2A', '--roster', 'roster.csv', '--out', 'run', '--allow-weaker-sandbox'];
    const { exitCode, stderr } = await labs(['grade', 'class', ...options], { cwd: folder });
    expect(exitCode, stderr).toBe(0);
    // The page begins while the first result is being written, however fast the machine is.
    const journal = readFileSync(journalPath, 'utf8');
    unwritten = journal.slice(journal.indexOf('"type":"unit"'));
    writeFileSync(journalPath, journal.slice(0, -unwritten.length));
    browser = await launchChromium();
    ui = await openUi(
      browser,
      startLabs(['ui', '--class', 'run', '--allow-weaker-sandbox', '--no-open'], { cwd: folder }),
    );
    page = ui.page;
  });
  afterAll(() => ui.close().finally(() => browser.close()));

  const students = () => page.getByRole('navigation', { name: 'Students' }).getByRole('link');

  test('the page follows the journal, and lists who has what and what needs a look', async () => {
    await page.getByText('150 students, 148 not graded yet: grading has stopped').waitFor();
    writeFileSync(lockPath, String(process.pid));
    await page.getByText('150 students, 148 not graded yet', { exact: true }).waitFor();
    // A failure is in the journal long before its repeat.
    const end = unwritten.indexOf('\n', unwritten.indexOf('"status":"failed"')) + 1;
    appendFileSync(journalPath, unwritten.slice(0, end));
    await page.getByRole('button', { name: /^2A\S+ \d+ students? \(unconfirmed\)$/ }).waitFor();
    expect(await page.getByRole('main').innerText()).not.toContain('median score');
    await students().filter({ hasText: 'unconfirmed' }).first().click();
    await page.locator('iframe.drawn').waitFor();
    expect(await page.locator('.warning').count()).toBe(0);
    await page.keyboard.press('Escape');
    appendFileSync(journalPath, unwritten.slice(end));
    rmSync(lockPath);
    await page.getByText('150 students, all runs are over').waitFor();
    expect(await students().count()).toBe(150);
    const tree = await page.locator('body').ariaSnapshot();
    for (const name of ['absent not handed in', 'ill excused', 'correct group red 2 / 2', 's100 1 failed 0 / 2'])
      expect(tree).toContain(`link "${name}"`);
    expect(await page.getByRole('list', { name: 'Reviews and remarks' }).innerText()).toMatch(
      /^typo \(Díaz\) build error.*absent not handed in/s,
    );
    expect(await page.getByRole('main').innerText()).toMatch(/without 1 excused student.*Reviews and remarks: 3\n/s);
    await expectSoundLayout(page);
    await page.getByRole('searchbox').fill('ada99');
    await expect.poll(() => students().allInnerTexts(), PATIENT).toEqual([expect.stringContaining('correct')]);
    await page.getByRole('searchbox').fill('diaz');
    await expect.poll(() => students().allInnerTexts(), PATIENT).toEqual([expect.stringContaining('Díaz')]);
    await page.getByRole('button', { name: `${TEST} 146 students` }).click();
    await expect.poll(() => students().count(), PATIENT).toBe(146);
  });

  test('one click shows the run that was graded, and texts of the submission stay text', async () => {
    await students().filter({ hasText: MARKUP }).click();
    const run = page.locator('iframe.drawn').contentFrame();
    expect(await run.locator('.head').innerText()).toContain(MARKUP);
    expect(await run.locator('.code .marked').innerText()).toContain('throw new Error');
    expect([await page.locator('img, .warning').count(), await run.locator('img').count()]).toEqual([0, 0]);
    await expectSoundLayout(page);
  });

  test('the report is the one that labs grade has written', async () => {
    const served = await fetch(new URL('submissions/typo.html', page.url()));
    expect(await served.text()).toBe(readFileSync(join(folder, 'run', 'report', 'submissions', 'typo.html'), 'utf8'));
  });

  test('on a machine without a sandbox, no code of the class runs', async () => {
    const child = startLabs(['ui', '--class', 'run', '--no-open'], { cwd: folder, env: { PATH: '' } });
    try {
      const url = new URL('run', await addressOf(child));
      const body = JSON.stringify({ key: 's100.html', test: TEST });
      const answer = await fetch(url, { method: 'POST', headers: { origin: url.origin }, body });
      expect(await answer.text()).toMatch(/the sandbox for submissions is incomplete.*--allow-weaker-sandbox/s);
    } finally {
      child.kill();
    }
  });
});
