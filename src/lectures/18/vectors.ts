import { threeRegions } from '../../compare/topologies/three-regions.ts';
import type { Question } from '../question.ts';
import { programmers } from './programmers.ts';

export const vectors: Question = {
  id: 'vectors',
  question:
    'In SUNDR, user A changes a file, B fetches it twice, and A fetches it. Which version vector does each operation get?',
  system: programmers,
  topology: threeRegions,
  async play(stage) {
    const signed = [];
    for (const [name, op] of [
      ['A', 'write'],
      ['B', 'read'],
      ['B', 'read'],
      ['A', 'read'],
    ] as const) {
      const outcome = await stage.request(stage.node(name), { op, key: 'login.c', value: 'passwords' });
      const { A, B } = { A: 0, B: 0, ...('vector' in outcome ? outcome.vector : {}) };
      signed.push(`${name}: ${A},${B}`);
    }
    return signed.join('; ');
  },
  answer: 'A: 1,0; B: 1,1; B: 1,2; A: 2,2',
  ruleOff: 'J01',
  anomaly: 'A: 1,0; B: 1,1; B: 1,1; A: 2,0',
};
