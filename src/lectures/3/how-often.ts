import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';
import { FILE, nameParties, replicasOf, told } from './replicas.ts';

export const howOften: Question = {
  id: 'how-often',
  question:
    'A file has the record a. The secondary S3 misses the append of b, so the primary reports an error to C1. How often does a reader at the primary find b in the end?',
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const [primary, , secondary] = replicasOf(stage);
    const c1 = stage.clientAt('rack-1');
    nameParties(stage, { C1: c1 });
    await stage.call(c1, 'append', FILE, 'a');
    stage.begin();
    stage.faults.inject({ kind: 'cut', from: [primary.id], to: [secondary.id], isCut: true });
    await stage.call(c1, 'append', FILE, 'b');
    await stage.call(c1, 'open', FILE);
    const found = told(await stage.call<string[]>(c1, 'read', FILE));
    return found === 'a, b, b' ? `twice: the file has ${found}` : `once: the file has ${found}`;
  },
  answer: 'twice: the file has a, b, b',
  ruleOff: {
    rule: 'the client retries until the primary says ok: at least once (lecture 3, record append)',
    bug: 'The client treats the first reply as success.',
    patches: [{ file: 'gfs/client.ts', find: "if (reply === 'appended') return;", replace: 'if (reply) return;' }],
  },
  anomaly: 'once: the file has a, b',
};
