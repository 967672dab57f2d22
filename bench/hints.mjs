// Does labs explain show the cause of students' mistakes in Go, and does its hint name the right rule?
// MISTAKES=pattern chooses some of them by their names.
import { execFileSync, spawn } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../dist/base/package-path.js';
import { loadConfig } from '../dist/config/load-config.js';
import { hintFromStory } from '../dist/failures/diagnose/hints/hint-from-story.js';
import { keyRows, wordsOf } from '../dist/failures/explain/key-rows.js';
import { Story } from '../dist/failures/explain/story.js';
import { RecordedRun } from '../dist/failures/record/recorded-run.js';
import { hostFor } from '../dist/harness/nodes/host-for.js';
import { observedRun } from '../dist/labs/lab-test/observed-run/observed-run.js';
import { definedTest } from '../dist/labs/registry.js';
import { loadReference } from '../dist/selfcheck/load-reference.js';
import { findSubmission } from '../dist/submission/find-submission.js';
import { readBundle } from '../dist/submission/read-bundle.js';
import { writePatched } from '../dist/submission/source-patch.js';
import { sized } from './sized.mjs';

const { SINCE_2025, UNTIL_2024 } = await loadReference('planted-bugs', 'student', 'index.ts');
const MISTAKES = process.env.MISTAKES ?? sized('', `^${UNTIL_2024[0].id}$`);
const SEEDS = 12;
const PATIENCE_S = 5;
const SCREEN_LINES = 24;

export async function run() {
  const folder = mkdtempSync(join(tmpdir(), 'labs-hints-'));
  const [older, newer] = [join(folder, 'older'), join(folder, 'newer')];
  const all = [...UNTIL_2024.map((each) => [each, older]), ...SINCE_2025.map((each) => [each, newer])];
  const verdicts = [];
  try {
    cpSync(packagePath('reference', 'go'), older, { recursive: true });
    execFileSync(process.execPath, [packagePath('scripts', 'go-since-2025.mjs'), newer]);
    for (const [mistake, handOut] of all.filter(([{ id }]) => id.match(MISTAKES))) {
      const verdict = await withMistake(mistake, handOut, () => judge(mistake, handOut));
      if (verdict === undefined) console.log(`${mistake.id}: ${mistake.test} passes with ${SEEDS} seeds`);
      else verdicts.push(verdict);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  const count = (holds) => verdicts.filter(holds).length;
  console.log(
    `cause shown in ${count(({ isShown }) => isShown)} of ${verdicts.length} failures, within ${PATIENCE_S} s in ${count(({ isShown, seconds }) => isShown && seconds <= PATIENCE_S)}`,
  );
  console.log(
    `rule in the hint: ${['right', 'wrong', 'none'].map((word) => `${count(({ rule }) => rule === word)} ${word}`).join(', ')}`,
  );
}

async function withMistake({ patches }, handOut, work) {
  const restore = writePatched(handOut, patches);
  const result = await work();
  restore();
  return result;
}

async function build({ test }, handOut) {
  const { entry } = definedTest(test);
  const submission = findSubmission(handOut, { ...loadConfig(packagePath()), entries: {} });
  return readBundle((await submission.load([entry], {})).bundleFiles[entry.name]);
}

/** The real time from the start of `labs explain` until its first screen has the cause. Infinite if that never happens. */
async function secondsUntil(cause, token, cwd) {
  const startMs = performance.now();
  const command = [packagePath('bin', 'labs.js'), 'explain', token, '--strict'];
  const child = spawn(process.execPath, command, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  for await (const text of child.stdout.setEncoding('utf8')) {
    output += text;
    if (!cause.test(output.split('\n', SCREEN_LINES).join(' ').replace(/ +/g, ' '))) continue;
    child.kill('SIGINT');
    return (performance.now() - startMs) / 1_000;
  }
  return Number.POSITIVE_INFINITY;
}

/** Judges the story of the first seed that fails. The program is built already, as after `labs test`. */
async function judge(mistake, handOut) {
  const bundle = await build(mistake, handOut);
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { run, observations } = await observedRun(definedTest(mistake.test), 'record', () => ({
      seed,
      host: hostFor(bundle),
      variation: { checks: 'strict' },
    }));
    const { failure } = run;
    if (failure === null) continue;
    const story = new Story(new RecordedRun({ ...observations.record, hasGoNames: true }), failure);
    const marked = keyRows(story).filter(({ keyEvent }) => story.keyEvents[keyEvent]?.role === 'mistake');
    const seconds = await secondsUntil(mistake.cause, `${mistake.test}@${seed}`, handOut);
    // A program that is stuck says the cause itself, with its place.
    const told = failure.stack === '' ? marked.map((row) => wordsOf(story, row).text).join('\n') : failure.message;
    const advice = hintFromStory(story, failure).replace(/^at .* ms, .*\n?/, '');
    const rule = advice === '' ? 'none' : mistake.rule.test(advice) ? 'right' : 'wrong';
    const isShown = mistake.cause.test(told);
    console.log(
      `${mistake.id}@${seed}: ${isShown ? 'shown' : 'not shown'}, rule ${rule}, ${seconds.toFixed(1)} s: ${told}`,
    );
    return { isShown, rule, seconds };
  }
  return undefined;
}
