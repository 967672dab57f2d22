import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { changeFiles } from '../../../bench/change-files.mjs';
import { packagePath } from '../../../src/base/package-path.ts';
import { explainRun } from '../../../src/failures/explain/explain-run.ts';
import { Originals } from '../../../src/languages/go/build/go-test/originals.ts';
import { OriginalRunner } from '../../../src/languages/go/go-test/original-runner.ts';
import { renderRunPage } from '../../../src/report/pages/render-run-page.ts';
import { hasChromium, launchChromium } from '../../chromium.ts';
import { folderWith } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { MACHINES } from '../../go/machines.ts';

const CHANGES = {
  'council/council.go': [
    'm.era, m.backs, m.rank = era, -1, "member"',
    `m.era, m.backs = era, -1
    if twist == "steps down slowly" { time.Sleep(time.Millisecond) }
    if twist != "stays" { m.rank = "member" }`,
    'm.rank, m.heard = "member", 0',
    `if m.heard = 0; twist != "stays" || m.rank != "chair" { m.rank = "member" }
    if twist == "panics slowly" && m.seat == 1 && m.passed > 0 { time.Sleep(110 * time.Millisecond); panic("slowly") }`,
    'm.heard++',
    `m.heard++
    if twist == "panics late" && m.seat == 1 && m.rank == "chair" { panic("late") }`,
  ],
  // The first chair returns, and hears of a later era.
  'council/council_test.go': ['{-1, 1, 0}', '{-1, 1, 0, -1}'],
};

const TESTS = `
func TestSlowStep(t *testing.T)  { twist = "steps down slowly"; TestUnfair(t) }
func TestStays(t *testing.T)     { twist = "stays"; TestUnfair(t) }
func TestSlowPanic(t *testing.T) { twist = "panics slowly"; sit(t, "") }
func TestLatePanic(t *testing.T) { twist = "panics late"; sit(t, "backs anybody") }
func TestOwnPanic(t *testing.T)  { sit(t, ""); panic("of the test") }
`;

describe.skipIf(!hasGo()).each(MACHINES)('in a handout’s own test on the machine %s', (machine) => {
  const folder = folderWith({});
  const runner = new OriginalRunner({ limits: { memoryMb: 1_024, cpuS: 600 } });
  let originals: Originals;
  beforeAll(async () => {
    cpSync(packagePath('tests', 'go', 'council'), folder, { recursive: true });
    changeFiles(folder, CHANGES);
    appendFileSync(join(folder, 'council', 'council.go'), '\nvar twist string\n');
    appendFileSync(join(folder, 'council', 'council_test.go'), TESTS);
    originals = await Originals.build({ top: folder, folder: 'council', looks: true, machine });
  });
  afterAll(() => runner.close());

  async function explained(name: string) {
    const { end, failure } = await runner.run(originals, { name, seed: 1, records: 'events' });
    const run = { record: end.record, failure, submission: { folder }, map: originals.stackMap(folder) };
    const full = explainRun(end.record, failure, run);
    return { run, keyEvents: full.explanation.keyEvents, crash: full.explanation.run.step(full.question.event) };
  }

  test('a leader that pauses while it steps down is not accused, but one that goes on leading is', async () => {
    expect((await explained('TestSlowStep')).keyEvents).toEqual([]);
    expect((await explained('TestStays')).keyEvents.map(({ rule }) => rule)).toContain('raft.higher-term-wins');
  });

  test('a panic belongs to its server, although others have worked since its handler began', async () => {
    expect((await explained('TestSlowPanic')).crash?.node).toBe(1);
  });

  test('a panic of the test belongs to no server', async () => {
    expect((await explained('TestOwnPanic')).crash).toBeUndefined();
  });

  test.runIf(hasChromium('a finding beside a panic'))(
    'the page marks a broken rule that nothing links to a panic',
    async ({ onTestFinished }) => {
      const { run } = await explained('TestLatePanic');
      const browser = await launchChromium();
      onTestFinished(() => browser.close());
      const page = await browser.newPage();
      await page.setContent(renderRunPage({ ...run, token: 'council/TestLatePanic@1', title: 'TestLatePanic' }));
      expect(await page.locator('.key-events li', { hasText: 'votes for server 1' }).innerText()).toContain(
        'perhaps unrelated',
      );
    },
  );
});
