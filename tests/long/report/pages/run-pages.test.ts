import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { labBug } from '../../../../reference/planted-bugs/labs/index.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import { BUNDLE_NAME } from '../../../../src/harness/nodes/bundle.ts';
import { definedTest } from '../../../../src/labs/registry.ts';
import { bundleSubmission } from '../../../../src/languages/typescript/build/bundle.ts';
import { BundleSourceMap } from '../../../../src/languages/typescript/build/bundle-source-map.ts';
import { VmHost } from '../../../../src/languages/typescript/vm-host.ts';
import { type ExplainedRun, renderRunPage } from '../../../../src/report/pages/render-run-page.ts';
import { RunRecorder } from '../../../../src/testkit/lab-test/observed-run/run-recorder.ts';
import { runTest } from '../../../../src/testkit/lab-test/run-test.ts';
import { hasChromium, launchChromium } from '../../../chromium.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { withPlantedBug } from '../../../scenario/search/buggy.ts';
import { faintTexts } from '../../../ui/faint-texts.ts';
import { expectMistakeInView } from '../../../ui/layout.ts';
import { HOSTILE_WORDS } from '../../../unit/report/pages/hostile-words.ts';

/** Planted bugs of all labs, and what each page marks first. R05, R12 and R37 break liveness. */
const DECISIVE: Readonly<Record<string, string>> = {
  R01: 'server 2 also votes for candidate 1',
  R05: 'server 6 denies its vote to server 0, whose log is up-to-date',
  R06: 'server 0 votes for server 1',
  R12: 'server 0 rejects AppendEntries from a stale leader, and never starts an election',
  R37: 'server 2 sends nothing for',
  K01: 'server 2 answers clerk 0',
  C10: 'controller 2 answers clerk 1',
};

/** Bugs whose runs prove no step wrong, and the step that has led to the failure. */
const FOLLOWED: Readonly<Record<string, RegExp>> = {
  K22: /server \d.*repl/is,
};

const FOLDER = packagePath('reference', 'labs');

/** Runs a planted bug in its directed test. */
async function explainedRun(id: string): Promise<ExplainedRun> {
  const { scenario, patches } = labBug(id);
  const { entry, title, ...labTest } = definedTest(scenario);
  const entryPath = join(FOLDER, `${entry.name}.ts`);
  const bundle = await bundleSubmission({ entry, entryPath, root: FOLDER, replacements: {}, patches });
  const host = new VmHost({ code: bundle.code, fileName: BUNDLE_NAME });
  const recorder = new RunRecorder();
  try {
    const run = await runTest({ ...labTest, entry, title }, { seed: 1, host, ...recorder.options, notesPlaces: false });
    return {
      token: `${scenario}@1`,
      title,
      failure: run.failure!,
      record: recorder.recordOf(run),
      submission: { folder: FOLDER, inputs: bundle.inputs },
      map: new BundleSourceMap(bundle.map, FOLDER),
    };
  } finally {
    host.close();
  }
}

describe.skipIf(!hasChromium('the pages of runs'))('the page of a run', () => {
  const file = join(folderWith({}), 'run.html');
  const url = pathToFileURL(file).href;
  let browser: Browser;
  // One tab for all pages: a new one costs more than a page.
  let page: Page;
  let noticed: string[] = [];
  beforeAll(async () => {
    browser = await launchChromium();
    page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    page.on('console', (message) => noticed.push(message.text()));
    page.on('pageerror', (error) => noticed.push(error.message));
    page.on('dialog', (dialog) => noticed.push(dialog.message()));
    page.on('request', (request) => request.url() === url || noticed.push(request.url()));
  });
  afterAll(() => browser.close());

  async function open(run: ExplainedRun): Promise<void> {
    writeFileSync(file, renderRunPage(run));
    await load();
  }

  async function openWithVariables(id: string): Promise<void> {
    const submission = withPlantedBug(id);
    await labs(['explain', `${labBug(id).scenario}@1`, '--submission', submission, '--html', file]);
    await load();
  }

  async function load(): Promise<void> {
    await page.goto('about:blank');
    noticed = [];
    await page.goto(url);
    await page.locator('.row').first().waitFor();
  }

  test.each(Object.entries(DECISIVE))('of %s opens at the decisive event', async (id, decisive) => {
    await open(await explainedRun(id));
    const marked = page.locator('.key-events button[aria-pressed="true"] strong').last();
    expect((await marked.innerText()).toLowerCase()).toContain(decisive.toLowerCase());
    expect(await page.locator('.panel .grip strong .pin').count()).toBe(1);
    await expectMistakeInView(page);
    expect(noticed).toEqual([]);
  });

  test.each(Object.entries(FOLLOWED))('of %s opens at the likeliest cause', async (id, followed) => {
    await open(await explainedRun(id));
    expect(await page.locator('.panel .grip').innerText()).toMatch(followed);
    expect(noticed).toEqual([]);
  });

  test('has room on a small laptop for the values that were read', async () => {
    await open(await explainedRun('K01'));
    await page.setViewportSize({ width: 1000, height: 800 });
    const cells = await page.locator('.operations .does').evaluateAll((all) =>
      all.map((each) => ({
        text: each.textContent,
        isWhole: each.scrollWidth <= each.clientWidth + 1 && each.getBoundingClientRect().right <= 1000,
      })),
    );
    await page.setViewportSize({ width: 1440, height: 900 });
    expect(cells.filter(({ text }) => /get → "/i.test(text)).length).toBeGreaterThan(0);
    expect(cells.filter(({ isWhole }) => !isWhole)).toEqual([]);
  });

  test('draws the shards before and after the step that makes a wrong configuration, in a colour for each group', async () => {
    await openWithVariables('C02');
    expect(await page.locator('.configuration code').allInnerTexts()).toEqual(['configs[48]', 'configs[49]']);
    const cells = await page
      .locator('.configuration .cell')
      .evaluateAll((all) => all.map((cell) => [cell.lastChild.textContent, getComputedStyle(cell).backgroundColor]));
    const counts = [([gid]) => gid, ([, colour]) => colour, String].map((keyOf) => new Set(cells.map(keyOf)).size);
    expect(counts).toEqual([11, 11, 11]);
  });

  test('of a double append has cards that show changes, and none of another key', async () => {
    await openWithVariables('K03');
    const [, key] = /key ("[^"]*")/.exec(await page.locator('.history summary').innerText());
    const changes = await page
      .locator('.key-events .change')
      .evaluateAll((all) => all.map((each) => [each.title, ...[...each.children].map((value) => value.textContent)]));
    const ofStore = changes.filter(([path]) => path.includes('.data['));
    expect(ofStore.length).toBeGreaterThan(0);
    expect(ofStore.filter(([path, before, after]) => !path.endsWith(`[${key}]`) || before === after)).toEqual([]);
  });

  test('has names and roles for those who do not see it, and enough contrast by day and night', async () => {
    await open(await explainedRun('R01'));
    expect(await page.getByRole('slider', { name: 'Moment of the run' }).count()).toBe(1);
    expect(await page.getByRole('main').ariaSnapshot()).toMatchInlineSnapshot(`
      "- main:
        - paragraph: raft/election/two-candidates@1 a server votes for only one of two candidates in the same term
        - heading "Server 2 voted for two candidates in term 2" [level=1]
        - paragraph: "Rule: A server votes for at most one candidate in a term, even across restarts (Raft §5.2)."
        - term: Expected
        - definition: "no vote for candidate 1: server 2 has voted for candidate 0 in term 2"
        - term: Actual
        - definition: server 2 granted its vote to candidate 1 too
        - list:
          - listitem:
            - button "A 834.8 ms Server 2 votes for candidate 0 in term 2 currentTerm 1 → 2 votedFor 2 → 0":
              - text: A 834.8 ms
              - strong: Server 2 votes for candidate 0 in term 2
              - text: currentTerm
              - deletion: "1"
              - text: →
              - insertion: "2"
              - text: votedFor
              - deletion: "2"
              - text: →
              - insertion: "0"
          - listitem:
            - button "B 1.122 s +287 ms the mistake Server 2 also votes for candidate 1 in term 2 votedFor 0 → 1" [pressed]:
              - text: B 1.122 s +287 ms
              - emphasis: the mistake
              - strong: Server 2 also votes for candidate 1 in term 2
              - text: votedFor
              - deletion: "0"
              - text: →
              - insertion: "1"
        - group:
          - text: The last moments
          - paragraph:
            - button "668.0 ms"
            - text: "drop all RPCs from server 2 to server 0, server 1; partition {server 0} | {server 1}"
          - paragraph:
            - button "1.122 s"
            - text: "server 2 replies {term: 2, voteGranted: true} to RequestVote from server 1"
        - toolbar "Move in time":
          - button "The previous event": ↑
          - button "Play": ▶
          - button "The next event": ↓
          - button "Next leader"
          - button "Next fault"
          - button "Story" [pressed]
          - button "Leaders"
          - button "Changes"
          - button "All"
          - button "Log"
          - combobox "Messages to show":
            - option "All messages" [selected]
            - option "only AppendEntries"
            - option "only RequestVote"
          - searchbox "Search the events"
          - status
        - region "Events":
          - button "server 0 t2 · cut off" [expanded]
          - button "server 1 t2 · cut off" [expanded]
          - button "server 2 t2 · cut off" [expanded]
          - button "Show 6 events": +420 ms
          - button "420.8 ms server 2 becomes leader of term 1"
          - button "Show 8 events": +46 ms
          - button "468.0 ms run the clock of server 0 at 2 times its speed"
          - button "Show 11 events": +106 ms
          - 'button "668.0 ms drop all RPCs from server 2 to server 0, server 1 · partition {server 0} | {server 1}"'
          - button "Show 2 events": +100 ms
          - button "833.3 ms server 0 starts an election for term 2"
          - button "A 834.8 ms server 2 votes for candidate 0 in term 2"
          - button "836.2 ms server 0 becomes leader of term 2"
          - button "Show 18 events": +251 ms
          - button "1.120 s server 1 starts an election for term 2"
          - button "B 1.122 s server 2 also votes for candidate 1 in term 2""
    `);
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await page.evaluate(faintTexts('.app')), colorScheme).toEqual([]);
    }
  });

  test('names, messages, values and printed lines stay text', async () => {
    const run = await explainedRun('R01');
    const { record, failure } = run;
    const [name = '', ...others] = HOSTILE_WORDS.filter((word) => word.length < 1_000);
    const hostile = others.join('\n');
    const texts = record.texts.map((text) =>
      text.replace(/^\{/, () => `{${JSON.stringify(hostile)}:${JSON.stringify(hostile)},`),
    );
    await open({
      ...run,
      token: name,
      title: hostile,
      failure: { ...failure!, message: hostile, expected: hostile, actual: hostile },
      record: {
        ...record,
        texts,
        nodes: record.nodes.map((node) => ({ ...node, name })),
        messages: record.messages.map((message) => ({ ...message, method: name })),
        steps: record.steps.map((step) => ({ ...step, prints: [{ level: name, text: hostile }] })),
      },
    });
    await page.getByRole('button', { name: 'All', exact: true }).click();
    await page.keyboard.press('ArrowUp');
    expect(await page.locator('.panel').innerText()).toContain(name);
    await page.getByRole('button', { name: 'Log', exact: true }).click();
    expect(await page.locator('.entry code').first().textContent()).toContain(name);
    expect(await page.evaluate('window.broken')).toBeUndefined();
    expect(noticed).toEqual([]);
  });
});
