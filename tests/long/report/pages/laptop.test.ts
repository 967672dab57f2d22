import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { FrameLocator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { changeFiles } from '../../../../bench/change-files.mjs';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith, startLabs } from '../../../cli/labs.ts';
import { withRaft } from '../../../pull-requests/repository.ts';
import { clippedCode } from '../../../ui/layout.ts';
import { openUi } from '../../../ui/start-ui.ts';
import { smallConfig } from '../../../user-scenarios.ts';

const LAPTOP = { width: 1366, height: 768 };
const TEST = '2A/initial-election';
const LONG_NAME = 'aVeryLongName'.repeat(12);

async function expectRunFits(page: Page, run: Page | FrameLocator): Promise<void> {
  const diagramHeight = async () => {
    const { y, height } = await run.locator('.lanes').boundingBox();
    return Math.min(height, LAPTOP.height - y);
  };
  await expect.poll(diagramHeight).toBeGreaterThanOrEqual(LAPTOP.height / 2);
  if ((await run.locator('.excerpts[open]').count()) === 0) await run.locator('.excerpts summary').click();
  await run.locator('.excerpts .word').first().waitFor();
  expect(await clippedCode(page)).toEqual([]);
}

test.skipIf(!hasChromium('the pages on a laptop'))(
  'on a laptop, the diagram has half of the window, and no page clips code or speaks of Go',
  async ({ onTestFinished }) => {
    const top = folderWith({ 'grading.config.json': smallConfig(), 'class/bob/raft.ts': `const = ${LONG_NAME};` });
    const cwd = withRaft(join(top, 'class', 'ann'));
    cpSync(join(top, 'grading.config.json'), join(cwd, 'grading.config.json'));
    changeFiles(cwd, {
      'raft/request-vote.ts': ['lastLogIndex >= server', `lastLogIndex > /* ${LONG_NAME} */ server`],
    });
    const browser = await launchChromium();
    onTestFinished(() => browser.close());

    const ui = await openUi(browser, startLabs(['ui', TEST, '--jobs', '1', '--no-open'], { cwd }));
    try {
      await ui.page.setViewportSize(LAPTOP);
      await ui.page.locator('.cause .word').first().waitFor();
      expect(await clippedCode(ui.page)).toEqual([]);
      await ui.page.getByRole('button', { name: 'See where it goes wrong' }).click();
      await expectRunFits(ui.page, ui.page.locator('iframe.drawn').contentFrame());
    } finally {
      await ui.close();
    }

    const page = await browser.newPage({ viewport: LAPTOP });
    const open = (path: string) => page.goto(pathToFileURL(join(top, path)).href);
    await labs(['explain', `${TEST}@1`, '--html', join(top, 'run.html')], { cwd });
    await open('run.html');
    await expectRunFits(page, page);

    // A student's page quotes only a line that is proved.
    changeFiles(cwd, {
      'raft/request-vote.ts': ['  const voteGranted =', `  JSON.parse('${LONG_NAME}');\n  const voteGranted =`],
    });
    await labs(['grade', 'class', '--out', 'run', '--jobs', '1', '--allow-weaker-sandbox'], { cwd: top });
    for (const name of ['index', 'submissions/ann', 'submissions/bob']) {
      await open(`run/report/${name}.html`);
      expect(await page.locator('pre').first().innerText(), name).toContain('│');
      expect(await clippedCode(page), name).toEqual([]);
      expect(await page.locator('body').innerText()).not.toMatch(/\bGo\b|handout|machine|our version|-race/i);
    }
  },
);
