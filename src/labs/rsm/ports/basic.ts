import { definePort } from '../../lab-test/define-port.ts';
import { defineRsmTest } from '../define-rsm-test.ts';
import { basic } from '../replicas/basic.ts';
import { Submitter } from './submitter.ts';

const SUMS = 10;

export const basicPort = definePort(defineRsmTest, basic, {
  minimum: { sums: SUMS },
  run: ({ cluster }) => new Submitter(cluster).countTo(SUMS),
});
