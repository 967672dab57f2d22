import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { startLabs } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { openUi } from '../../../ui/start-ui.ts';

testOnlyPorts();

test.skipIf(!hasGo() || !hasChromium('the live page for Go'))(
  'in Go, the page shows a typo and a bug with their lines, and knows the verdict of the mended code',
  async ({ onTestFinished }) => {
    const cwd = join(changedReference({}), 'raft');
    const file = join(cwd, 'election.go');
    const correct = readFileSync(file, 'utf8');
    const browser = await launchChromium();
    const args = ['ui', '2A/two-candidates', '--seeds', '1', '--no-open'];
    const { page, close } = await openUi(browser, startLabs(args, { cwd }));
    onTestFinished(() => close().finally(() => browser.close()));
    const button = (name: string) => page.getByRole('button', { name });
    await page.getByText('Everything that runs passes').waitFor();

    writeFileSync(file, correct.replace('rf.votedFor = args.', 'rf.votedFro = args.'));
    expect(await page.getByRole('alert').getByRole('link').getAttribute('href')).toMatch(/raft\/election.go:\d+:\d+$/);

    writeFileSync(file, correct.replace('rf.votedFor = args.', '_ = args.'));
    await button('See where it goes wrong').click();
    expect(await page.getByRole('region', { name: 'The first difference' }).innerText()).toContain('RequestVote');
    const run = page.locator('iframe.drawn').contentFrame();
    expect(await run.getByTitle('Open in the editor').first().getAttribute('href')).toMatch(/raft\/\w+.go:\d+$/);
    await button('What if').click();
    await button('Smallest run that fails').click();
    await button('smallest: failed').waitFor();

    writeFileSync(file, correct);
    await page.getByText('1 verdict cached').waitFor();
  },
);
