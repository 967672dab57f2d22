import { mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CollectOptions, collectClass } from '../../../../src/class/intake/collect-class.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import { findIsolation } from '../../../../src/runner/execution/isolation.ts';
import { type Files, writeFiles as write } from '../../../hand-ins.ts';

const { sandbox } = findIsolation({ limits: { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, isStrict: false }).isolation;
const RAFT = 'export function makeRaft() {}\n';

async function collected(files: Files, options: Partial<CollectOptions> = {}) {
  const home = write(mkdtempSync(join(tmpdir(), 'class-')), files);
  const codeFolder = join(home, 'code');
  const paths = [join(home, 'class')];
  const { entries, warnings } = await collectClass({
    paths,
    rosters: [],
    extensions: [],
    before: [],
    policy: null,
    entries: {},
    codeFolder,
    sandbox,
    ...options,
  });
  const students = entries.map(({ id, digest, problem, question, leftOut, student }) => {
    const code = digest === '' ? [] : readdirSync(join(codeFolder, digest), { recursive: true, encoding: 'utf8' });
    const told = [question ?? problem ?? [], leftOut, student.name ?? []].flat();
    return [id, code.sort().join(' '), ...told].join(' | ');
  });
  return { students, warnings: warnings.map((warning) => warning.replaceAll(`${home}/`, '')) };
}

test('the downloads of Moodle and Canvas are submissions under the platform’s ids', async () => {
  expect(
    await collected({
      'class/Ann Lee_98766_assignsubmission_file_/lab2.zip': { 'raft.ts': RAFT },
      'class/Bo Ek_98767_assignsubmission_file_/raft.ts': RAFT,
      'class/Bo Ek_98767_assignsubmission_onlinetext_/onlinetext.html': '<p>Sorry!</p>',
      'class/Cy Ott_98768_assignsubmission_file_lab2.zip': { 'lab2/raft.ts': RAFT },
      'class/section-a/lopezmaria_LATE_10233_998877_lab2.zip': { 'raft.ts': RAFT },
      'class/section-a/kimjo_10234_998878_raft-1.ts': RAFT,
      'class/section-a/kimjo_10234_998879_log.ts': 'export {};\n',
      'class/section-a/leeann_10235_998880_raft.ts': RAFT,
      'class/section-a/leeann_10236_998881_raft.ts': `${RAFT}\n`,
      'class/section_6824_20261015_zoe/raft.ts': RAFT,
      'class/section_6824_20261015_yan/raft.ts': RAFT,
    }),
  ).toMatchInlineSnapshot(`
    {
      "students": [
        "98766 | raft.ts | Ann Lee",
        "98767 | onlinetext.html raft.ts | Bo Ek",
        "98768 | raft.ts | Cy Ott",
        "kimjo | log.ts raft.ts",
        "leeann_10235 | raft.ts",
        "leeann_10236 | raft.ts",
        "lopezmaria | raft.ts",
        "section_6824_20261015_yan | raft.ts",
        "section_6824_20261015_zoe | raft.ts",
      ],
      "warnings": [
        "class/section-a is treated as a download from a learning platform; if it is a student’s folder, put that student into a roster",
        "late in Canvas, but the config has no late policy: lopezmaria",
      ],
    }
  `);
});

test('the code is found wherever it lies in a submission, and other code is named', async () => {
  expect(
    await collected(
      {
        'class/beside/lab2/raft.ts': RAFT,
        'class/beside/README.md': 'Hello',
        'class/beside/old.ts': 'export {};\n',
        'class/deep/raft-stuff/raft/raft.ts': RAFT,
        'class/deep/raft-stuff/kvraft/kvraft.ts': RAFT,
        'class/capital/Raft.ts': RAFT,
        'class/go/6.5840/src/go.mod': 'module 6.5840\n',
        'class/go/6.5840/src/raft/raft.go': 'package raft\n',
        'class/go/report.pdf': '%PDF',
        'class/of-2026/lab2/kvsrv.ts': RAFT,
        'class/of-2026/lab2/lock.ts': RAFT,
        'class/packed/lab2.zip': { 'lab2/raft.ts': RAFT },
        'class/packed/report.zip': { 'report.tex': 'Hello' },
        'class/same/a.tar.gz': { 'raft.ts': RAFT },
        'class/same/b.tar.gz': { 'raft.ts': RAFT },
        'class/twice/a.tar.gz': { 'raft.ts': RAFT },
        'class/twice/b.tar.gz': { 'raft.ts': `${RAFT}\n` },
        'class/versions/lab2/raft.ts': RAFT,
        'class/versions/lab3/raft.ts': RAFT,
        'class/versions/lab3/kvraft.ts': RAFT,
        'class/unclear/new/raft.ts': RAFT,
        'class/unclear/final/raft.ts': RAFT,
        'class/configured/code/my-raft.ts': RAFT,
        'class/mac.zip': { 'lab2/raft.ts': RAFT, 'lab2/Screenshot at 10:33.png': 'PNG' },
      },
      { entries: { raft: 'code/my-raft.ts' } },
    ),
  ).toMatchInlineSnapshot(`
    {
      "students": [
        "beside | raft.ts | old.ts (not in lab2, which has the modules)",
        "capital | Raft.ts",
        "configured | code code/my-raft.ts",
        "deep | kvraft kvraft/kvraft.ts raft raft/raft.ts",
        "go | src src/go.mod src/raft src/raft/raft.go",
        "mac | raft.ts | lab2/Screenshot at 10:33.png (has one of \\ : * ? " < > | in its name)",
        "of-2026 | kvsrv.ts lock.ts",
        "packed | raft.ts | report.zip (contains no lab module)",
        "same | raft.ts",
        "twice |  | several archives have code, and it is unclear which one to grade: a.tar.gz, b.tar.gz",
        "unclear |  | several folders have code, and it is unclear which one to grade: final, new",
        "versions | kvraft.ts raft.ts | lab2/raft.ts (not in lab3, which has the modules)",
      ],
      "warnings": [],
    }
  `);
});

test('a submission of megabytes is read, as the hand-outs with their books are', async () => {
  const { students } = await collected({
    'class/ann.tgz': { 'raft.ts': RAFT, 'pg.txt': 'Call me Ishmael. '.repeat(250_000) },
  });
  expect(students).toEqual(['ann | pg.txt raft.ts']);
});

test('what cannot be opened is somebody’s submission, and everything else is passed over by name', async () => {
  expect(
    await collected({
      'class/ann/raft.ts': RAFT,
      'class/bo.ts': RAFT,
      'class/cy.rar': 'Rar!',
      'class/dan.7z': '7z',
      'class/eve.tar.xz': 'xz',
      'class/fay/work.rar': 'Rar!',
      'class/grades.xlsx': 'PK',
    }),
  ).toMatchInlineSnapshot(`
    {
      "students": [
        "ann | raft.ts",
        "bo |  | the submission bo.ts is a single file: put it into a folder, under the name of its lab, as in raft.ts",
        "cy |  | the submission cy.rar is an archive in an unsupported format: use .zip or .tar.gz",
        "dan |  | the submission dan.7z is an archive in an unsupported format: use .zip or .tar.gz",
        "eve |  | the submission eve.tar.xz is an archive in an unsupported format: use .zip or .tar.gz",
        "fay |  | no lab module was found, only work.rar (an archive in an unsupported format: use .zip or .tar.gz)",
      ],
      "warnings": [
        "ignored: class/grades.xlsx is neither a folder nor an archive",
      ],
    }
  `);
});

test.skipIf(process.platform !== 'linux')('a name in Latin-1 and a link do no harm', async () => {
  const home = write(mkdtempSync(join(tmpdir(), 'latin-')), { 'class/ann/raft.ts': RAFT });
  const ann = join(home, 'class', 'ann');
  writeFileSync(Buffer.concat([Buffer.from(`${ann}/`), Buffer.from('Übung.txt', 'latin1')]), 'Hello');
  symlinkSync('/etc/passwd', join(ann, 'link.ts'));
  expect(await collected({}, { paths: [join(home, 'class')] })).toMatchInlineSnapshot(`
    {
      "students": [
        "ann | raft.ts Übung.txt | link.ts (a link)",
      ],
      "warnings": [],
    }
  `);
});

describe('with a roster', () => {
  const roster = (text: string) =>
    readRoster(join(write(mkdtempSync(join(tmpdir(), 'roster-')), { 'roster.csv': text }), 'roster.csv'), null);

  test('a student is found by id, number or name, and who is not found hears that there is work of somebody', async () => {
    expect(
      await collected(
        {
          'class/Ann Lee_98766_assignsubmission_file_/lab2.zip': { 'raft.ts': RAFT },
          'class/Bo Ek_98767_assignsubmission_file_/raft.ts': RAFT,
          'class/lopezmaria_LATE_10233_998877_lab2.zip': { 'raft.ts': RAFT },
          'class/cy.rar': 'Rar!',
          'class/other/raft.ts': RAFT,
        },
        { rosters: [roster('id,name\nal1,ann lee\n98767,\n10233,María\ncy,\nzoe,\n')] },
      ),
    ).toMatchInlineSnapshot(`
      {
        "students": [
          "10233 | raft.ts | María",
          "98767 | raft.ts | Bo Ek",
          "al1 | raft.ts | ann lee",
          "cy |  | the submission cy.rar is an archive in an unsupported format: use .zip or .tar.gz",
          "other | raft.ts",
          "zoe |  | nothing was found under this name, but an upload that fits nobody in the roster may be this student’s",
        ],
        "warnings": [
          "class/other fits nobody in the roster",
          "late in Canvas, but the config has no late policy: 10233",
        ],
      }
    `);
  });
});

test('names inside a student’s folder mean nothing outside it', async () => {
  const { students } = await collected({
    'class/bob_10233_111111_lab2.zip': { 'raft.ts': RAFT },
    'class/ann/bob_10233_999999_raft.ts': 'not mine',
    'class/cy/lab2/raft.ts': RAFT,
    'class/cy/notes_1_2023_lecture.zip': 'PK',
    'class/abe.zip': { 'bob_10233_999999_raft.ts': 'not mine', 'zoe_10234_999998_raft.ts': 'not mine' },
  });
  expect(students).toMatchInlineSnapshot(`
    [
      "abe |  | the submission looks like a learning platform’s class download; if so, pass it to \`labs grade\`",
      "ann |  | no lab module was found, only bob_10233_999999_raft.ts (a single file: put it into a folder, under the name of its lab, as in raft.ts)",
      "bob | raft.ts",
      "cy | raft.ts | notes_1_2023_lecture.zip (not in lab2, which has the modules)",
    ]
  `);
});

test('the zip of a platform is read as it is, and a bad upload in it affects nobody else', async () => {
  const list =
    'submission_7:\n  :submitters:\n  - :name: Di Ek\n    :sid: 007\n  - :name: Ed Ek\n    :email: ed@x.edu\n';
  const { students } = await collected({
    'class/DS-Lab 2-4711.zip': {
      'Jörg Ek_1_assignsubmission_file/raft.ts': RAFT,
      'Bo Ek_2_assignsubmission_file/a\tb.ts': RAFT,
    },
    'class/submissions.zip': {
      'assignment_1_export/submission_metadata.yml': list,
      'assignment_1_export/submission_7/raft.ts': RAFT,
    },
  });
  expect(students).toMatchInlineSnapshot(`
    [
      "007 | raft.ts | Di Ek",
      "1 | raft.ts | Jörg Ek",
      "2 |  | a	b.ts has a control character in its name | Bo Ek",
      "ed@x.edu | raft.ts | Ed Ek",
    ]
  `);
  await expect(collected({ 'class/submissions.zip': '<html>Log in' })).rejects.toThrow(
    'submissions.zip cannot be unpacked',
  );
});

test('loose files get the names and folders that they had', async () => {
  const { students } = await collected({
    'class/ann_1_9001_raft-2.ts': "import './extra-1.ts';",
    'class/ann_1_9002_extra-1.ts': '',
    'class/bo_2_9003_raft-1.go': 'package raft\nimport "6.824/labrpc"',
    'class/cy.zip': { 'raft.go': 'package raft\nimport "6.5840/raftapi"' },
  });
  expect(students).toEqual([
    'ann | extra-1.ts raft.ts',
    'bo | go.mod raft raft/raft.go',
    'cy | go.mod raft1 raft1/raft.go',
  ]);
});

test('work that cannot be read is a question', async () => {
  const home = write(mkdtempSync(join(tmpdir(), 'unread-')), {
    'class/ann_1_link.html': '<a href="elsewhere">',
    'class/bo/draft.zip': { 'raft.ts': RAFT },
    'class/bo/final.zip': 'PK',
    'class/cy/MyRaft.ts': RAFT,
  });
  symlinkSync('vanished', join(home, 'class', 'di.zip'));
  expect((await collected({}, { paths: [join(home, 'class')] })).students).toMatchInlineSnapshot(`
    [
      "ann |  | no lab module was found, only link.html",
      "bo |  | final.zip cannot be unpacked: End of central directory record signature not found. Either not a zip file, or file is truncated.",
      "cy |  | no lab module was found, only MyRaft.ts (a single file: put it into a folder, under the name of its lab, as in raft.ts)",
      "di |  | the submission cannot be read (ENOENT)",
    ]
  `);
});

test('Canvas’s test student is not missing, whatever the course’s language', async () => {
  const rows = `Student,ID,SIS User ID,SIS Login ID\nAnn,1,,ann\nBob,2,,bob\nTeststudent,3,,${'0f'.repeat(20)}`;
  const roster = readRoster(join(write(mkdtempSync(join(tmpdir(), 'roster-')), { 'a.csv': rows }), 'a.csv'), null);
  const { students } = await collected({ 'class/ann/raft.ts': RAFT }, { rosters: [roster] });
  expect(students).toEqual(['1 | raft.ts | Ann', '2 |  | nothing was submitted | Bob']);
});

test('a start without submissions does not forget that one of them may be a missing student’s', async () => {
  const files = { 'a.csv': 'id\nann\nbob', 'class/ann/raft.ts': RAFT, 'class/bobby/raft.ts': RAFT };
  const home = write(mkdtempSync(join(tmpdir(), 'class-')), files);
  const options = { extensions: [], policy: null, entries: {}, codeFolder: join(home, 'code'), sandbox };
  const rosters = [readRoster(join(home, 'a.csv'), null)];
  const first = await collectClass({ ...options, paths: [join(home, 'class')], rosters, before: [] });
  const second = await collectClass({ ...options, paths: [], rosters: [], before: first.entries });
  expect(second.entries.map(({ problem }) => problem)).toEqual([
    null,
    'nothing was found under this name, but an upload that fits nobody in the roster may be this student’s',
    null,
  ]);
  expect(second.entries[2]).toMatchObject({ id: 'bobby', isStray: true });
});
