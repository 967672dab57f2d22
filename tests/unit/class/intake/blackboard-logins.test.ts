import { expect, test } from 'vitest';
import { withWholeLogins } from '../../../../src/class/intake/find-submissions.ts';
import { platformName } from '../../../../src/class/intake/platform-name.ts';

test.each([
  ['Lab_2_b_oneil Lab_2_alee', 'oneil alee', 'b_oneil alee'],
  ['Lab_ann_lee Lab_bob_lee', '', 'ann_lee bob_lee'],
  ['Lab_s_1 Lab_s_2', 's_1 s_2', 's_1 s_2'],
  ['Lab_2_b_oneil', 'oneil b_oneil', 'b_oneil'],
  ['Lab_2_alee Late_work_bo', '', 'alee bo'],
])('the uploads %s, with the roster "%s", are those of %s', (heads, roster, logins) => {
  const names = heads.split(' ').map((head) => `${head}_attempt_2026-10-01-20-00-00_my_lab.zip`);
  const places = names.map((name) => ({ path: name, shown: name, name, platform: platformName(name) }));
  const whole = withWholeLogins(places, (name) => roster.split(' ').includes(name));
  expect(whole.map(({ platform }) => platform?.student.login).join(' ')).toBe(logins);
});
