import { execFileSync } from 'node:child_process';
import { renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { BUGGY, CONFIG, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';
import { writeFiles } from '../../hand-ins.ts';
import { commitsOldTermsInline } from '../../scenario/search/buggy.ts';

const sectionOf = (page, id) => new RegExp(`<h2 id="${id}">.*?</section>`, 's').exec(page)[0];

test.skipIf(!HAS_SANDBOX).each(['rule', 'off'])(
  'a page has the error once, with its proved line and a replay that shows it, with hints set to %s',
  async (hints) => {
    const parts = {
      '2A': { points: 2, tests: { '2A/two-candidates': 1, '2A/split-votes': 1 } },
      '2B': { points: 1, tests: { '2B/swarm': 1 } },
    };
    const desk = new Desk({ 'grading.config.json': JSON.stringify({ ...CONFIG, seeds: 3, parts, hints }) });
    const { file, from, to } = commitsOldTermsInline;
    writeFiles(join(desk.folder, 'class', 'ann'), { ...GOOD, [file]: `${GOOD[file]}`.replace(from, to) });
    writeFiles(join(desk.folder, 'class', 'bob'), BUGGY);
    await desk.labs('grade class --parts 2A,2B --out run');
    const [ofAnn, lost] = ['ann', 'bob'].map((id) => sectionOf(desk.read(`run/report/submissions/${id}.html`), 'lost'));
    expect(ofAnn).toMatch(/raft\/leader\.ts:\d+.*&gt; +\d+ │ [^\n]*commitIndex/s);
    expect(ofAnn.includes('<dt>step</dt>')).toBe(hints === 'rule');
    // The two votes prove no line.
    expect(lost).not.toContain('│');
    const headings = [...lost.matchAll(/<h3>.*?>(−\d)<.*?<bdi>(.*?)<\/bdi>/g)];
    expect(headings.map(([, points]) => points)).toEqual([expect.stringMatching(/−[23]/)]);
    const [, replay] = /class="copy">labs ([^<]*)/.exec(lost);
    const { stdout } = await desk.labs(`${replay} --submission class/bob --reporter json`);
    expect(JSON.parse(stdout).parts[0].tests[0].failure.message).toBe(headings[0][2]);
  },
);

test.skipIf(!HAS_SANDBOX)('code that never arrived needs review everywhere, and a typing error nowhere', async () => {
  const desk = new Desk({
    'class/submodule/raft.ts': GOOD['raft.ts'],
    'class/submodule/.gitmodules': '[submodule "raft"]\n\tpath = raft\n',
    'class/typo/raft.ts': 'export function makeRaft( {',
  });
  const linked = writeFiles(join(desk.folder, 'class', 'link'), GOOD);
  renameSync(join(linked, 'raft'), join(linked, 'common'));
  symlinkSync('common', join(linked, 'raft'));
  execFileSync('tar', ['cf', '../packed.tar', '.'], { cwd: linked });
  const { exitCode, stdout } = await desk.labs('grade class --out run');
  expect([exitCode, desk.scores()]).toEqual([
    4,
    { link: 'incomplete', packed: 'incomplete', submodule: 'incomplete', typo: 0 },
  ]);
  for (const reviews of [stdout.split('needs review')[1], sectionOf(desk.read('run/report/index.html'), 'look')]) {
    expect(reviews).toMatch(/raft \(a link\).*raft \(an empty submodule\)/s);
    expect(reviews).not.toContain('typo');
  }
  const job = await desk.labs('ci 2A --find-code --config grading.config.json --submission class/submodule');
  expect(job).toMatchObject({
    exitCode: 4,
    stdout: expect.stringContaining('0 of 2 tests pass; 2 could not be judged'),
  });
});
