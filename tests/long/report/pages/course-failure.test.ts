import { expect, test } from 'vitest';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { startLabs } from '../../../cli/labs.ts';
import { buggyReference, followerDoesNotPersist } from '../../../scenario/search/buggy.ts';
import { openUi } from '../../../ui/start-ui.ts';

const NEVER_COMMITS = { file: 'raft/append-entries.ts', from: 'args.leaderCommit, args', to: '0, args' };

test.skipIf(!hasChromium('the run of a cause'))(
  'a failure that a stricter check hides opens in a run without that check',
  async ({ onTestFinished }) => {
    const cwd = buggyReference(followerDoesNotPersist, NEVER_COMMITS);
    const browser = await launchChromium();
    const { page, close } = await openUi(
      browser,
      startLabs(['ui', '2C/persist-2', '--course', '2022', '--seeds', '1', '--strict', '--no-open'], { cwd }),
    );
    onTestFinished(() => close().finally(() => browser.close()));
    await page.getByRole('region', { name: 'Further errors and warnings' }).waitFor();
    await page.getByRole('button', { name: 'See where it goes wrong' }).click();
    expect(await page.locator('iframe.drawn').contentFrame().locator('h1').innerText()).toContain('agreement');
    await page.getByRole('button', { name: 'the course’s checks only: failed' }).waitFor();
  },
);
