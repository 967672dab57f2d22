import { expect, test } from 'vitest';
import { LAB_BUGS } from '../../../../reference/planted-bugs/labs/index.ts';
import { isRefuted } from '../../../../src/testkit/lab-test/observations/observation.ts';
import { playExample } from './example.ts';

test.each(LAB_BUGS.filter(({ control }) => control === undefined).map(({ id, part }) => [id, part]))(
  'no verifier refutes what the checks see of %s in %s',
  async (id) => {
    const { noticed, record } = await playExample(id);
    expect(noticed).not.toEqual([]);
    expect(noticed.filter((each) => isRefuted(each, record)).map(({ observation }) => observation)).toEqual([]);
  },
);
