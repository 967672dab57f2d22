import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LabsError } from '../../../../src/base/errors.ts';
import { collectClass } from '../../../../src/class/intake/collect-class.ts';
import type { DroppedUpload } from '../../../../src/class/intake/dropped-uploads.ts';
import { readRoster } from '../../../../src/class/people/roster.ts';
import type { ClassEntry } from '../../../../src/class/record/journal-record.ts';
import { findIsolation } from '../../../../src/runner/execution/isolation.ts';
import { folderWith } from '../../../cli/labs.ts';

const { sandbox } = findIsolation({ limits: { memoryMb: 128, stepCpuMs: 2_000, cpuS: 20 }, isStrict: false }).isolation;

interface Command {
  /** The folders that the download has then. */
  uploads?: readonly string[];
  rosters?: readonly string[];
  forget?: string;
}

/** Runs `labs grade` into one run folder. The digest of an upload is its name, or what follows `=` in it. */
async function classAfter(commands: readonly Command[], before: ClassEntry[] = []): Promise<ClassEntry[]> {
  let entries = before;
  let dropped: DroppedUpload[] = [];
  for (const { uploads, rosters = [], forget } of commands) {
    for (const { id, digest } of entries) if (id === forget) dropped.push({ id, digest, reason: 'forgotten' });
    entries = entries.filter(({ id }) => id !== forget);
    const names = (uploads ?? []).map((upload) => upload.split('='));
    const home = folderWith({
      ...Object.fromEntries(names.map(([name]) => [/\.pdf$/.test(name) ? `in/${name}` : `in/${name}/raft.ts`, ''])),
      ...Object.fromEntries(rosters.map((text, place) => [`${place}.csv`, text])),
    });
    const options = {
      dropped,
      paths: uploads ? [join(home, 'in')] : [],
      rosters: rosters.map((_, place) => readRoster(join(home, `${place}.csv`), null)),
      ...{ extensions: [], before: entries, policy: null, entries: {}, codeFolder: join(home, 'code'), sandbox },
    };
    const take = async ({ shown }) => ({
      digest: names.find(([name]) => shown.endsWith(`/${name}`)).at(-1),
      leftOut: [],
    });
    ({ entries, dropped } = await collectClass(options, take));
  }
  return entries;
}

/** For each student the code that counts: `?` for a question, `-` for none, and `!` for an upload of nobody. */
async function marksAfter(...commands: Command[]): Promise<string> {
  const markOf = ({ digest, question, isStray }: ClassEntry) => (isStray ? '!' : question ? '?' : digest || '-');
  return (await classAfter(commands)).map((entry) => `${entry.id}:${markOf(entry)}`).join(' ');
}

const IDS = 'id\ns1\ns2';
const NAMES = 'id,name\ns1,Bo Ek\nann,Ann Lee';
const GROUPS = 'id,group\nu1,team-a\nu2,team-a\nu3,team-b';
const PARTNERS = { uploads: ['s1', 's2x=work', 's3x=work'], rosters: [`${IDS}\ns3`] };
const PATH = 'id,path\ns2,in/s2x';
const WITH_ZOE = { uploads: ['s1', 'zoe'], rosters: [IDS] };

test.for<[string, string, string]>([
  [IDS, 's2_lab2', 's1:s1 s2:s2_lab2'],
  [IDS, 'lab2 S2 (1)', 's1:s1 s2:lab2 S2 (1)'],
  [IDS, 's2-lab2-FINAL', 's1:s1 s2:s2-lab2-FINAL'],
  [IDS, 's22_lab2', 's1:s1 s2:- s22_lab2:!'],
  [IDS, 's2_s1_lab2', 's1:s1 s2:- s2_s1_lab2:!'],
  [IDS, 's1_final', 's1:? s2:-'],
  [IDS, 's2.pdf', 's1:s1 s2:?'],
  [IDS, 's1.pdf', 's1:s1 s2:-'],
  ['id\ns1\n2', 'lab_2_final', '2:- lab_2_final:! s1:s1'],
  [NAMES, 'ann_lab2a_v3', 'ann:ann_lab2a_v3 s1:s1'],
  [NAMES, 'Lee, Ann - raft', 'ann:Lee, Ann - raft s1:s1'],
  [NAMES, 'ann_smith', 'ann:- ann_smith:! s1:s1'],
  ['id,submitted_at\ns1,2026-10-01T20:00:00Z', 'zoe', 's1:s1 zoe:zoe'],
  ['id,name,submitted_at\ns1,Bo Ek,2026-10-01T20:00:00Z', 'zoe', 's1:s1 zoe:zoe'],
  ['id,submitted_at\ns1,2026-10-01T20:00:00Z\nbob,', 'zoe', 'bob:- s1:s1 zoe:zoe'],
  ['id,submitted_at\ns1,2026-10-01T20:00:00Z\nbob,', 'bobby', 'bob:- bobby:! s1:s1'],
  ['id\ns1\nann\nann.lee', 'ann.lee.pdf', 'ann:- ann.lee:? s1:s1'],
  [NAMES, 'ann_report.pdf', 'ann:? s1:s1'],
  [IDS, 's2lab2.pdf', 's1:s1 s2:?'],
  [IDS, 's1lab2.pdf', 's1:s1 s2:-'],
  [IDS, 'notes.pdf', 's1:s1 s2:-'],
  ['id\ns1', 'zoe', 's1:s1 zoe:!'],
])('with the roster %j, %s gives %s', async ([roster, upload, marks]) => {
  expect(await marksAfter({ uploads: ['s1', upload], rosters: [roster] })).toBe(marks);
});

test.for<[string, Command[], string]>([
  ['naming groups later', [{ uploads: ['team-a', 'team-b'] }, { rosters: [GROUPS] }], 'u1:team-a u2:team-a u3:team-b'],
  [
    'moving a member',
    [{ uploads: ['team-a', 'team-b'], rosters: [GROUPS] }, { rosters: ['id,group\nu2,team-b\nu4,team-a'] }],
    'u1:team-a u2:team-b u3:team-b u4:team-a',
  ],
  [
    'leaving an upload without a member',
    [{ uploads: ['team-a', 'team-b'], rosters: [GROUPS] }, { rosters: ['id,group\nu3,team-a'] }],
    'team-b:! u1:team-a u2:team-a u3:team-a',
  ],
  [
    'naming the group of an upload to Canvas later',
    [{ uploads: ['owls_1_9001_lab'], rosters: ['canvas_id\n1\n2'] }, { rosters: ['canvas_id,group\n1,Owls\n2,Owls'] }],
    '1:owls_1_9001_lab 2:owls_1_9001_lab',
  ],
  [
    'renaming an upload',
    [{ uploads: ['s1', 'x=work'], rosters: [IDS] }, { uploads: ['s1', 's2=work'] }],
    's1:s1 s2:work',
  ],
  [
    'giving a path once',
    [{ uploads: ['s1', 'x'], rosters: [IDS] }, { rosters: ['id,path\ns2,in/x'] }, { uploads: ['s1', 'x'] }],
    's1:s1 s2:x',
  ],
  ['a copy by nobody', [{ uploads: ['s1', 'x=s1'], rosters: [IDS] }, {}], 's1:s1 s2:- x:!'],
  [
    'a small table of groups with an absent student',
    [{ uploads: ['s101', 's102', 's103'] }, { rosters: ['id,group\ns101,owls\ns104,owls'] }],
    's101:s101 s102:s102 s103:s103 s104:-',
  ],
  ['excusing somebody without an upload', [{ uploads: ['s1'] }, { rosters: ['id,excused\ndan,yes'] }], 'dan:- s1:s1'],
  ['a path to one of two equal uploads', [PARTNERS, { rosters: [PATH] }], 's1:s1 s2:work s3:- s3x:!'],
  [
    'that path beside the download',
    [{ ...PARTNERS, rosters: [...PARTNERS.rosters, PATH] }],
    's1:s1 s2:work s3:- s3x:!',
  ],
  ['the download after that path', [PARTNERS, { rosters: [PATH] }, PARTNERS], 's1:s1 s2:work s3:- s3x:!'],
  ['forgetting an upload', [WITH_ZOE, { forget: 'zoe' }, WITH_ZOE], 's1:s1 s2:-'],
  ['forgetting it beside the download', [WITH_ZOE, { ...WITH_ZOE, forget: 'zoe' }], 's1:s1 s2:-'],
  ['changing a forgotten upload', [WITH_ZOE, { forget: 'zoe' }, { uploads: ['zoe=new'] }], 's1:s1 s2:- zoe:!'],
  [
    'enrolling the author of a forgotten upload',
    [WITH_ZOE, { forget: 'zoe' }, { ...WITH_ZOE, rosters: ['id\nzoe'] }],
    's1:s1 s2:- zoe:zoe',
  ],
])('%s', async ([, commands, marks]) => {
  expect(await marksAfter(...commands)).toBe(marks);
});

test('the members of a group get its time, its extension and its adjustments', async () => {
  const [team] = await classAfter([{ uploads: ['team-a'] }]);
  const adjustments = [{ points: 1, reason: 'style', digest: 'team-a' }];
  const facts = { submittedAtMs: 7, extension: { days: 2 }, adjustments };
  for (const uploads of [undefined, ['team-a']]) {
    const entries = await classAfter([{ uploads, rosters: [GROUPS] }], [{ ...team, ...facts }]);
    expect(entries).toMatchObject([facts, facts, { isMissing: true }]);
  }
});

test.for([
  'id,submitted_at\ns1,2026-10-01T20:00:00Z\ns2,2026-10-01T20:00:00Z\ns3,2026-10-01T20:00:00Z',
  'id,group\ns1,owls\ns2,owls\ns3,owls\nzo,owls',
])('a run that is older than strays keeps its marks beside the table %j', async (table) => {
  const graded = await classAfter([{ uploads: ['s1', 's2', 's3', 'zoe'], rosters: [table] }]);
  const stored = graded.map(({ isEnrolled: _, isStray: __, ...entry }) => entry);
  const strays = async (...commands: Command[]) =>
    (await classAfter(commands, stored)).filter(({ isStray }) => isStray);
  expect(await strays({}, { rosters: [table] }, { uploads: ['zoe'] })).toEqual([]);
  expect(await strays({}, { rosters: [IDS] })).toMatchObject([{ id: 'zoe' }]);
});

const UPLOADS = [
  's1',
  's2',
  'S3',
  's2_lab2',
  'lab2-s3-final',
  's4 (1)',
  'team-a',
  'Team B',
  'team-b_lab2',
  'zoe',
  'Ann Lee',
];
const ROSTERS = [
  'id\ns1\ns2\ns3\ns4',
  'id,name\ns1,Bo Ek\ns4,Ann Lee',
  'id,group\ns3,team-a\ns4,team-a',
  'id,group\ns2,team-b\ns4,team-b',
  'id,submitted_at\ns1,2026-10-01T20:00:00Z',
  'id\nzoe',
];

test('however a download and its rosters are spread over commands, no upload is lost, and the marks are those of one command', async () => {
  const steps = fc.array(fc.record({ rosters: fc.nat(2), hasDownload: fc.boolean() }), { minLength: 1, maxLength: 3 });
  const rosters = fc.shuffledSubarray(ROSTERS, { minLength: 1, maxLength: 3 });
  const property = fc.asyncProperty(
    fc.subarray(UPLOADS, { minLength: 1 }),
    rosters,
    steps,
    async (uploads, all, split) => {
      const left = [...all];
      const commands = [...split, { rosters: all.length, hasDownload: false }].map(
        ({ rosters, hasDownload }, place) => ({
          ...((hasDownload || place === 0) && { uploads }),
          rosters: left.splice(0, rosters),
        }),
      );
      // A roster that fits no upload is refused.
      const unlessRefused = (error: unknown) => fc.pre(!(error instanceof LabsError)) ?? Promise.reject(error);
      const atOnce = await marksAfter({ uploads, rosters: all }).catch(unlessRefused);
      const spread = await marksAfter(...commands).catch(unlessRefused);
      // An upload whose owner was unclear has not been read, so it has to be passed again.
      expect(spread.includes('?') ? await marksAfter(...commands, { uploads, rosters: all }) : spread).toBe(atOnce);
      if (!atOnce.includes('?')) for (const upload of uploads) expect(atOnce).toContain(upload);
    },
  );
  await fc.assert(property, { numRuns: 30 });
});
