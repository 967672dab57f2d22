import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { folderWith, labs, startLabs } from '../../../cli/labs.ts';
import { commitsOldTerms } from '../../../scenario/search/buggy.ts';
import { expectMistakeInView, expectSoundLayout } from '../../../ui/layout.ts';
import { type OpenUi, openUi, PATIENT } from '../../../ui/start-ui.ts';

describe.skipIf(!hasChromium('a day of a student'))('a day of a student', () => {
  const folder = join(folderWith({}), 'my labs');
  let browser: Browser;
  let ui: OpenUi;
  let page: Page;
  beforeAll(async () => {
    await labs(['init', folder, '--course', '2022']);
    browser = await launchChromium();
    const args = ['ui', '2A/initial-election', '2C/figure-8-commit', '--seeds', '1', '--no-open'];
    ui = await openUi(browser, startLabs(args, { cwd: folder }));
    page = ui.page;
  });
  afterAll(() => ui.close().finally(() => browser.close()));

  const edit = (file: string, from: string, to: string) => {
    const text = readFileSync(join(folder, file), 'utf8');
    expect(text).toContain(from);
    writeFileSync(join(folder, file), text.replace(from, to));
  };
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const run = (place = 0) => page.locator('iframe.drawn').nth(place).contentFrame();
  const difference = () => page.getByRole('region', { name: 'The first difference' }).innerText();

  test('the stub fails, and the page says where to begin', async () => {
    await page.getByText('Up to date: 2 runs').waitFor();
    expect(await page.getByRole('region', { name: 'Look at this next' }).innerText()).toMatch(
      /2A\/initial-election.*No leader was elected.*raft\.ts:\d+/s,
    );
    expect(await page.locator('.part', { hasText: '2A' }).ariaSnapshot()).toMatchInlineSnapshot(`
      "- heading "2A leader election" [level=2]:
        - button "2A leader election" [expanded]
      - switch "Run 2A after each save" [checked]
      - text: 0/2 points
      - paragraph: "✗ The course’s tests: 0 of 1 pass, after one run 2A/initial-election fails its one run"
      - list:
        - listitem:
          - 'button "2A/initial-election: failed"': 2A/initial-election
          - 'button "2A/initial-election, seed 1: failed"'
          - text: 2 points"
    `);
    await expectSoundLayout(page);
  });

  test('the smallest run that fails becomes a tab, and the back button leaves the run', async () => {
    await page.keyboard.press('n');
    await page.keyboard.press('c');
    await page.getByText('There is nothing to compare with yet').waitFor();
    await button('What if').click();
    await button('Smallest run that fails').click();
    await button('smallest: failed').waitFor();
    await page.getByText(/^The smallest run has seed \d+, 3 servers, .* The whole run has seed 1, /).waitFor();
    expect(await button('Copy command').getAttribute('title')).toMatch(/^labs shrink 2A\/initial-election@1v\d+/);
    await button('What if').click();
    await page.goBack();
    await button('See where it goes wrong').waitFor();
  });

  test('a typo is shown with its line, which opens in the editor', async () => {
    edit('raft.ts', 'import type', 'import = "<img src=x>" type');
    const alert = page.getByRole('alert');
    expect(await alert.getByRole('link').getAttribute('href')).toMatch(
      /^vscode:\/\/file\/.*\/my%20labs\/raft.ts:1:\d+$/,
    );
    expect(await alert.innerText()).toContain('<img src=x>');
    expect(await page.locator('.score').innerText()).toMatch(/^– \//);
    expect(await page.locator('.tools').innerText()).not.toMatch(/(None|\d) failing/);
  });

  test('the first green test can be opened, and its printed lines filtered', async () => {
    cpSync(packagePath('reference', 'labs', 'raft'), join(folder, 'raft'), { recursive: true });
    edit(
      'raft/request-vote.ts',
      'const voteGranted =',
      "console.log('<b>asked</b>'); console.log('noise'); const voteGranted =",
    );
    cpSync(packagePath('reference', 'labs', 'raft.ts'), join(folder, 'raft.ts'));
    await page.getByText('Everything that runs passes').waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await run().getByRole('button', { name: 'Log', exact: true }).click();
    await run().getByRole('searchbox').fill('asked');
    await expect
      .poll(async () => new Set(await run().locator('.entry code').allInnerTexts()), PATIENT)
      .toEqual(new Set(['<b>asked</b>']));
    await run().getByRole('searchbox').fill('nowhere');
    await run().getByText('No match').waitFor();
    await button('Close the run').click();
  });

  test('a bug turns a test red, and its run names the step and the line', async () => {
    await page.getByText('Everything that runs passes').waitFor();
    edit(commitsOldTerms.file, commitsOldTerms.from, commitsOldTerms.to);
    await button('See where it goes wrong').waitFor();
    await page.keyboard.press('n');
    expect(await difference()).toMatch(
      /before the change: server \d applies nothing.*now: server \d applies "command \d"/s,
    );
    expect(await run().getByTitle('Open in the editor').first().getAttribute('href')).toMatch(
      /my%20labs\/raft\/append-entries\.ts:\d+$/,
    );
    expect(await run().locator('.answer').innerText()).toContain('while (n > server.commitIndex');
    expect(await button('Copy command').getAttribute('title')).toMatch(/^labs replay \d\w\/[\w-]+@\d+/);
    await expectMistakeInView(page);
    await expectSoundLayout(page);
  });

  test.each(['?', 'w'])('the run keeps the keyboard after %s and Escape', async (key) => {
    const moment = () => run().locator('.grip .when').innerText();
    const dialog = page.locator('.help[open], .what-if:focus-within');
    const before = await moment();
    await page.keyboard.press(key);
    await dialog.waitFor();
    await page.keyboard.press('Escape');
    await page.locator('.help, .what-if').waitFor({ state: 'detached' });
    await page.keyboard.press('ArrowUp');
    await expect.poll(moment, PATIENT).not.toBe(before);
    await page.keyboard.press('e');
  });

  test('a key of the run reaches it after a click on a tab', async () => {
    await button('now: failed').click();
    await page.keyboard.press('p');
    await run().locator('.code .line:focus').waitFor();
  });

  test('in a narrow window, Escape gives the keys back to the list', async () => {
    await page.setViewportSize({ width: 700, height: 900 });
    await button('Copy command').waitFor();
    await page.keyboard.press('Escape');
    // On a phone, the first Escape closes the panel of the event.
    await page.keyboard.press('Escape');
    await page.locator('.square.failed:focus').waitFor();
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.keyboard.press('Enter');
    await run().locator('.grip').waitFor();
  });

  test('labs explain takes the failure that the page shows', async () => {
    const { stdout, exitCode } = await labs(['explain', '--var', 'commitIndex'], { cwd: folder });
    expect([exitCode, stdout]).toEqual([1, expect.stringContaining('commitIndex')]);
    expect((await labs(['explain', '9'], { cwd: folder })).stderr).toContain('the last `labs ui` has no error');
  });

  test('before and now stand side by side, and move with the same keys', async () => {
    const moment = (place: number) => run(place).locator('.grip .when').innerText();
    await page.keyboard.press('c');
    await run(1).getByRole('button', { name: 'All', pressed: true }).waitFor();
    const divergence = await moment(0);
    expect(await moment(1)).toBe(divergence);
    await page.keyboard.press('ArrowUp');
    await expect.poll(() => moment(1), PATIENT).not.toBe(divergence);
    expect(await moment(1)).toBe(await moment(0));
    await expectSoundLayout(page);
    await button('Compare c').click();
  });

  test('each "what if" is a tab, and one that tells nothing about the code says so', async () => {
    await page.keyboard.press('w');
    await button(/^3$/).click();
    await page.getByText('This run says nothing about your code').waitFor();
    await button('now: failed').click();
    await page.getByRole('group', { name: 'Leave out' }).getByRole('button').last().click();
    await button(/^without “.*”: (no verdict|passed)/).waitFor();
    expect(await button('Copy command').getAttribute('title')).toMatch(/@1v\d+~without\.\d+/);
    await button('now: failed').click();
    await button(/^reference$/).click();
    await button('the reference: passed').waitFor();
    await button('5 ×').click();
    await button('Compare with the reference').first().click();
    await expect.poll(difference, PATIENT).toMatch(/The runs first differ.*latency 5 ×: nothing reaches server/s);
    await button('Compare c').click();
    await button('now: failed').click();
    await page.keyboard.press('w');
  });

  test('the mended code has its verdicts back without a run', async () => {
    edit(commitsOldTerms.file, commitsOldTerms.to, commitsOldTerms.from);
    await page.getByText('2 verdicts cached').waitFor();
    await button('now: passed').waitFor();
    expect(await difference()).toMatch(/now: server \d applies nothing/);
    await button('Pause').click();
    await page.getByText('Paused').waitFor();
    await button('100 more seeds').click();
    await page.getByText('2 of 102 runs').waitFor();
  });

  test('a changed config counts without a restart, and the student’s choices stay', async () => {
    await button('Close the run').click();
    await page.getByRole('switch', { name: 'Run 2A after' }).click();
    await page.getByRole('switch', { name: 'Run 2A after', checked: false }).waitFor();
    writeFileSync(join(folder, 'grading.config.json'), '{ "version": 1, "course": "2022", "titel": "Fall" }');
    expect(await page.getByRole('alert').innerText()).toContain('titel');
    edit('grading.config.json', 'titel', 'title');
    await page.getByText('Fall · TypeScript').waitFor();
    expect(await button('Pause').getAttribute('aria-pressed')).toBe('true');
    expect(await page.getByRole('switch', { name: 'Run 2A after' }).isChecked()).toBe(false);
    expect(await page.locator('.test', { hasText: 'figure-8-commit' }).locator('.square').count()).toBe(101);
  });
});
