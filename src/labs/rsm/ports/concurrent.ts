import { definePort } from '../../lab-test/define-port.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { concurrent } from '../replicas/concurrent.ts';
import { Submitter } from './submitter.ts';

const SUMS = 50;

export const concurrentPort = definePort(defineRsmTest, concurrent, {
  minimum: { sums: 1 },
  async run({ cluster }) {
    const submitter = new Submitter(cluster);
    const sums = await Promise.all(Array.from({ length: SUMS }, () => submitter.trySubmit('inc')));
    if (sums.every((sum) => sum === undefined)) submitter.failRefused();
    await submitter.expectCounter(SUMS);
  },
});
