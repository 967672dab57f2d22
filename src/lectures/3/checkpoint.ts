import { gfs } from '../../compare/systems/gfs.ts';
import { datacenter } from '../../compare/topologies/datacenter.ts';
import type { Question } from '../question.ts';

export const checkpoint: Question = {
  id: 'checkpoint',
  question:
    'After 40 new files, the coordinator has replaced most of its log by a checkpoint. It crashes and restarts. How many files does it know?',
  system: gfs,
  topology: datacenter,
  async play(stage) {
    const c1 = stage.clientAt('rack-1');
    stage.name({ C1: c1, CO: stage.node('coordinator') });
    const files = Array.from({ length: 40 }, (_, i) => `file ${i}`);
    for (const file of files) await stage.call(c1, 'append', file, 'a');
    stage.begin();
    stage.restart(stage.node('coordinator'));
    const contents = await Promise.all(files.map(async (file) => (await stage.read(c1, file))[file]));
    return `it knows ${contents.filter((records) => records?.length).length} of the 40 files`;
  },
  answer: 'it knows 40 of the 40 files',
  ruleOff: {
    rule: 'a coordinator that restarts loads its last checkpoint, and replays the log after it (paper, section 2.6.3)',
    bug: 'The coordinator replays only its log.',
    patches: [{ file: 'gfs/operation-log.ts', find: 'persister.readSnapshot() ||', replace: '' }],
  },
  anomaly: 'it knows 6 of the 40 files',
};
