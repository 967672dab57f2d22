import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { EDITION } from '../../../../src/base/edition.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { changedReference } from '../../../go/changed-reference.ts';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { buggyReference } from '../../../scenario/search/buggy.ts';

testOnlyPorts();

describe.skipIf(!hasChromium('variables in the page of a run'))('the page of a run', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser.close());

  /** In both languages a vote is noted for the wrong server, which shows only when the voter is asked again. */
  async function followVote(cwd: string, root: string, faulty: string): Promise<void> {
    const file = join(folderWith({}), 'run.html');
    await labs(['explain', '2A/initial-election@1', '--submission', '.', '--at', 'end', '--html', file], { cwd });
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(pathToFileURL(file).href);
    const selected = () => page.locator('[aria-current="true"] .what').innerText();
    await page.getByRole('button', { name: 'All', exact: true }).click();
    await page.getByRole('searchbox').fill('RequestVote voteGranted: true');
    await page.keyboard.press('Enter');
    expect(await selected()).toMatch(/election|vote|leader/);
    await page.getByRole('searchbox').fill('acknowledges');
    await page.keyboard.press('Enter');
    const [, voter] = /^(server \d) acknowledges/.exec(await selected()) ?? [];

    await page.locator(`[data-path="${root}.votedFor"]`).getByRole('button', { name: /^4\d$/ }).click();
    const [, candidate] = new RegExp(`^${voter} votes for (server \\d)`).exec(await selected()) ?? [];
    expect(await page.getByRole('region', { name: 'The last writer' }).innerText()).toContain(faulty);
    expect(await page.locator('.code .marked').innerText()).toContain(faulty);
    expect(await page.locator('.exchange').innerText()).toMatch(new RegExp(`RequestVote\\s+from ${candidate}`));

    await page.getByRole('button', { name: 'Follow it on all servers' }).click();
    expect(await page.locator('[aria-current="true"] .held').count()).toBe(3);
    expect(await page.locator('[aria-current="true"] .held.own').textContent()).toBe(`4${candidate?.at(-1)}`);

    await page.locator('.code .marked').click();
    expect(await page.locator('.trail').innerText()).toMatch(/^raft\/[\w-]+\.\w+:\d+ runs in 2 events/);
    await page.getByRole('button', { name: /caused by/ }).click();
    expect(await selected()).toBe(`${candidate} starts an election for term 1`);
  }

  test('leads from a wrong value to its line and its message in TypeScript', () => {
    const to = 'server.votedFor = 40 + candidateId;';
    return followVote(
      buggyReference({ file: 'raft/request-vote.ts', from: 'server.votedFor = candidateId;', to }),
      'server',
      to,
    );
  });

  test('shows the waits of a run that hangs, and their values stay text', async () => {
    const cwd = buggyReference(
      { file: 'raft/leader.ts', from: 'holders.length + 1', to: 'holders.length - 1' },
      { file: 'raft.ts', from: 'server.currentTerm, command }', to: "server.currentTerm, command: '<i>x</i>' }" },
    );
    const folder = folderWith({});
    await labs(['test', '2B/basic-agree', '--submission', '.', '--seeds', '1', '--html', folder], { cwd });
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(pathToFileURL(join(folder, `2B-basic-agree@1v${EDITION}.html`)).href);
    const waits = await page.locator('.findings.waits').innerText();
    expect(waits).toMatch(/^Server \d has applied nothing, although it is leader/m);
    expect(await page.locator('.excerpts').textContent()).toMatch(
      /raft\/leader\.ts:\d+.*│ +if \(n === server\.commitIndex .*?→ yes/s,
    );
    const lines = page.locator('.all-findings');
    for (const more of await lines.getByRole('button', { name: /^Show all/ }).all()) await more.click();
    expect(await lines.textContent()).toContain('<i>x</i>');
    expect(await lines.locator('i').count()).toBe(0);
  });

  test.skipIf(!hasGo())('leads from a wrong value to its line and its message in Go', () => {
    const to = 'rf.votedFor = 40 + args.CandidateId';
    return followVote(changedReference({ 'raft/election.go': ['rf.votedFor = args.CandidateId', to] }), 'rf', to);
  });
});
