import { expect, test } from 'vitest';
import { BUGGY, Desk, GOOD, HAS_SANDBOX } from '../../desk.ts';

const flat = (text: string) => text.replaceAll(/\s+/g, ' ');

test.skipIf(!HAS_SANDBOX)(
  'an upload of nobody needs review and stops exports, until a roster gives it to its student',
  async () => {
    const desk = new Desk({
      'in/s2_lab2.zip': GOOD,
      'in/bobby.zip': BUGGY,
      'roster.csv': 'id,email\ns2,s2@x.edu\nbob,bob@x.edu\ncleo,cleo@x.edu\n',
      'paths.csv': 'id,path\nbob,in/bobby.zip\n',
    });
    const graded = await desk.labs('grade in --roster roster.csv --out run');
    expect(graded.exitCode).toBe(4);
    expect(flat(graded.stdout)).toMatch(
      /needs review bobby: .* resembles bob .* “path”.*`labs grade --out run --forget bobby`/,
    );
    expect(flat(graded.stdout)).toContain('cleo nothing was submitted');
    expect(desk.scores()).toEqual({ s2: 4, bob: 'missing', bobby: 'incomplete', cleo: 'missing' });
    for (const format of ['csv', 'moodle']) {
      const { exitCode, stdout, stderr } = await desk.labs(`export ${format} run`);
      expect([exitCode, stdout, flat(stderr)]).toEqual([
        4,
        '',
        expect.stringMatching(/resembles bob hint: .*--out run /),
      ]);
    }

    expect((await desk.labs('grade --out run --roster paths.csv')).exitCode).toBe(0);
    expect((await desk.labs('grade in --out run')).exitCode).toBe(0);
    expect(desk.scores()).toEqual({ s2: 4, bob: 2, cleo: 'missing' });
    expect((await desk.labs('export csv run')).exitCode).toBe(0);
  },
);

test.skipIf(!HAS_SANDBOX).for(['', ' --anonymous'])(
  'groups may be named after the first grading:%s',
  async (option) => {
    const desk = new Desk({
      'in/team-a.zip': GOOD,
      'in/junk.zip': BUGGY,
      'groups.csv': 'id,name,group\nu1,Al,team-a\nu2,Bo,team-a\n',
    });
    await desk.labs(`grade in --out run${option}`);
    expect((await desk.labs('grade --out run --roster groups.csv')).exitCode).toBe(4);
    expect((await desk.labs('grade --out run --forget junk')).exitCode).toBe(0);
    for (const more of ['', ' --forget junk']) expect((await desk.labs(`grade in --out run${more}`)).exitCode).toBe(0);
    expect(Object.values(desk.scores())).toEqual([4, 4]);
  },
);
