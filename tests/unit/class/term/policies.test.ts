import { describe, expect, test } from 'vitest';
import { changesText } from '../../../../src/class/grades/mark-changes.ts';
import { due, folders, PaperTerm, times } from './paper-term.ts';

const FILES = folders({ ann: 'good', bob: 'half' });

/** Ann is two days late. */
async function firstLab(): Promise<PaperTerm> {
  const term = new PaperTerm(due('2026-09-01'));
  await term.grade('run', { files: FILES, rosters: [times('ann,2026-09-03 12:00', 'bob,2026-09-01 12:00')] });
  return term;
}

describe('a run keeps its policy', () => {
  test.each([{ students: 'bob' }, { only: '3A' }, {}, { recount: true, latePolicy: 'run' as const }])(
    'when the config has moved on to the next deadline, and it is regraded with %o',
    async (options) => {
      const term = await firstLab();
      term.configure(due('2026-10-01'));
      term.regrade('run', options);
      expect([term.marks('run'), term.changes]).toEqual([{ ann: 2, bob: 2 }, []]);
    },
  );

  test('until another deadline is asked for, which --recount alone does not do', async () => {
    const term = await firstLab();
    term.configure(due('2026-09-02'));
    expect(() => term.regrade('run', { recount: true })).toThrow(/with the deadline 2026-09-01.* has 2026-09-02/);
    term.regrade('run', { recount: true, latePolicy: 'config' });
    expect(changesText(term.changes)).toMatchInlineSnapshot(`
      "1 grade has changed:
        ann: 2 → 3
            a different late policy
            1 day late (partial days count): submitted after the deadline, 2026-09-02 23:59 America/New_York; 1 day at 25 % each: 75 % of the points count"
    `);
  });

  test('also its points, if only some students are regraded', async () => {
    const term = await firstLab();
    term.configure({ ...due('2026-09-01', { penaltyPerDay: 0 }), parts: {} });
    term.regrade('run', { students: 'bob' });
    expect(term.marks('run')).toEqual({ ann: 2, bob: 2 });
    expect(term.warnings.join()).toContain('the run keeps its own settings');
  });

  test('also if the config has none any more', async () => {
    const term = await firstLab();
    term.configure({});
    term.regrade('run', { recount: true });
    expect(term.marks('run')).toEqual({ ann: 2, bob: 2 });
  });
});

describe('a policy that comes later finds', () => {
  const later = (term: PaperTerm, more = {}) => {
    term.configure(due('2026-10-01', more));
    term.regrade('run', { recount: true });
    return term.marks('run');
  };

  test('the times and extensions of Moodle’s worksheet', async () => {
    const term = new PaperTerm({});
    const time = '"Saturday, 3 October 2026, 8:00 PM"';
    await term.grade('run', {
      files: folders({ 'Ann Lee_1_assignsubmission_file': 'good', 'Bob Berg_2_assignsubmission_file': 'good 2' }),
      rosters: [
        `Identifier,Full name,ID number,Status,Last modified (submission)
Participant 1,Ann Lee,ann,Submitted for grading - 1 day 20 hours late,${time}
Participant 2,Bob Berg,bob,"Submitted for grading - Extension granted until: Monday, 5 October 2026, 11:59 PM",${time}`,
      ],
    });
    expect(later(term)).toEqual({ ann: 2, bob: 4 });
  });

  test('the times in Blackboard’s names, and the staff’s deadlines without a zone', async () => {
    const term = new PaperTerm({});
    const files = Object.fromEntries(
      ['ann', 'bob'].map((id) => [`Lab_${id}_attempt_2026-10-03-20-00-00_raft.ts`, 'good']),
    );
    await term.grade('run', { files, extensions: ['login,deadline\nbob,2026-10-02'] });
    expect(later(term)).toEqual({ ann: 2, bob: 3 });
  });

  test('a time in the corrected zone, and asks about one that it cannot read', async () => {
    const term = new PaperTerm({});
    await term.grade('run', { files: FILES, rosters: [times('ann,2026-10-01 23:00', 'bob,soon')] });
    expect(later(term)).toEqual({ ann: 4, bob: '?' });
    expect(later(term, { timeZone: 'America/Chicago' })).toEqual({ ann: 3, bob: '?' });
  });
});

describe('late days of earlier runs', () => {
  const exported = (lab: string, days: number) =>
    `"assignment","student_id","name","status","raw_score","late_submission_penalty","score","late_days_used"\n"${lab}","ann",,"graded","4","0","4","${days}"\n`;
  const annAfter = async (...starts: string[][]) => {
    const term = new PaperTerm(due('2026-10-01', { lateDays: 3 }));
    for (const extensions of starts)
      await term.grade('run', {
        files: folders({ ann: 'good' }),
        rosters: [times('ann,2026-10-03 12:00')],
        extensions,
      });
    return term.marks('run').ann;
  };

  test('are read from their exports, and add up once', async () => {
    const [first, second] = [exported('3A', 2), exported('3B', 1)];
    expect(await annAfter([first])).toBe(3);
    expect(await annAfter([first, second])).toBe(2);
    expect(await annAfter([first + second])).toBe(2);
    expect(await annAfter([first], [second], [second])).toBe(2);
    expect(await annAfter([first], [first])).toBe(3);
  });

  test.each([
    ['id,late_days_used\nann,2', 'id,late_days_used\nann,1'],
    [exported('3A', 2), exported('3A', 1)],
    [exported('3A', 2), 'id,late_days_used\nann,1'],
  ])('are refused if two tables may or may not include each other', async (...tables) => {
    await expect(annAfter(tables)).rejects.toThrow('it is unclear whether the two add up');
  });
});

describe('a term', () => {
  const lab = (day: string) => ({ parts: ['3A'], deadline: `2026-${day}T23:59:00-04:00` });
  const CONFIG = {
    assignments: { second: lab('10-01'), first: lab('09-01') },
    grade: { latePolicy: { timeZone: 'America/New_York', lateDays: 3, penaltyPerDay: 0.25 } },
  };
  const FIRST = { files: folders({ ann: 'good' }), rosters: [times('ann,2026-09-03 12:00')] };
  const SECOND = {
    files: folders({ ann: 'good 2', bob: 'good 3' }),
    rosters: [times('ann,2026-10-03 12:00', 'bob,2026-10-01 12:00')],
  };

  test('spends late days in the order of the deadlines, and tells what an early extension changes later', async () => {
    const term = new PaperTerm(CONFIG);
    await term.grade('second', SECOND);
    expect(term.marks('second')).toEqual({ ann: '?', bob: 4 });
    expect(term.question('second', 'ann')).toContain('first has not been graded');
    await term.grade('first', FIRST);
    expect([term.marks('first'), term.marks('second')]).toEqual([{ ann: 4 }, { ann: 3, bob: 4 }]);
    await term.grade('first', { extensions: ['id,days\nann,1'] });
    expect(changesText(term.changes)).toMatchInlineSnapshot(`
      "2 grades have changed:
        first  ann: 4 → 4
            a different extension
            1 day late (partial days count): submitted after the deadline, 2026-09-02 23:59 America/New_York (extended); 1 late day used, 2 left; no penalty
        second  ann: 3 → 4
            different late days in earlier assignments
            2 days late (partial days count): submitted after the deadline, 2026-10-01 23:59 America/New_York; 2 late days used, 0 left; no penalty"
    `);
  });

  test('takes the staff’s number of late days as an answer, and counts no day twice', async () => {
    const term = new PaperTerm(CONFIG);
    await term.grade('second', { ...SECOND, extensions: ['id,late_days_used\nann,2'] });
    expect(term.marks('second').ann).toBe(3);
    await term.grade('first', FIRST);
    expect(term.marks('second').ann).toBe(3);
  });

  test('asks about a student whose earlier late days may be under another key', async () => {
    const term = new PaperTerm(CONFIG);
    await term.grade('first', {
      files: folders({ 'a@x.edu': 'good' }),
      rosters: ['email,submitted_at\na@x.edu,2026-09-03 12:00'],
    });
    await term.grade('second', SECOND);
    expect(term.question('second', 'ann')).toContain('it is unclear who the student is in first');
    await term.grade('second', { rosters: ['id,email\nann,a@x.edu'] });
    expect(term.marks('second')).toEqual({ ann: 3, bob: 4 });
  });

  test('does not take Moodle’s number of one assignment for that of the next', async () => {
    const term = new PaperTerm(CONFIG);
    const start = (time: string, ...names: string[]) => ({
      files: folders(
        Object.fromEntries(names.map((name, i) => [`${name}_${i + 1}_assignsubmission_file`, `good ${time}`])),
      ),
      rosters: [
        `Identifier,Full name,Last modified (submission)\nParticipant 1,${names[0]},${time}\nParticipant 2,${names[1]},2026-08-01 1${time[6]}:00`,
      ],
    });
    await term.grade('first', start('2026-09-04 12:00', 'Ann Lee', 'Bob Berg'));
    await term.grade('second', start('2026-10-04 12:00', 'Bob Berg', 'Ann Lee'));
    expect(term.marks('second')).toEqual({ 1: 4, 2: 4 });
  });

  test('notices the times and deadlines of the lab before', async () => {
    const term = new PaperTerm(CONFIG);
    await term.grade('first', FIRST);
    const rosters = [times('ann,2026-09-03 12:00', 'bob,2026-10-01 12:00')];
    await term.grade('second', { ...SECOND, rosters, extensions: ['id,deadline\nbob,2026-09-05'] });
    expect(term.marks('second')).toEqual({ ann: '?', bob: 4 });
  });

  test.each([
    [{ ...CONFIG, ...due('2026-10-01') }, 'remove grade.latePolicy.deadline'],
    [{ grade: CONFIG.grade }, 'list the term’s "assignments"'],
    [{ assignments: { a: { ...lab('09-01'), latePolicy: { maxDays: 1 } } } }, 'add grade.latePolicy'],
  ])('has its deadlines in one place', (config, hint) => {
    expect(() => new PaperTerm(config)).toThrow(expect.objectContaining({ hint: expect.stringContaining(hint) }));
  });
});
