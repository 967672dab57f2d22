import { vmFt } from '../../compare/systems/vm-ft.ts';
import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { endsWithin, machinesOf } from './machines.ts';

export const splitBrain: Question = {
  id: 'split-brain',
  question:
    'Primary and backup are both alive, but cannot talk to each other, so that each believes that the other is dead. One client reaches only the first, another one only the second. Who is served?',
  system: vmFt,
  topology: rack,
  async play(stage) {
    const { primary, backup, one, two } = machinesOf(stage);
    stage.faults.inject({ kind: 'isolate', node: primary.id, from: [backup.id, two.id] });
    stage.faults.inject({ kind: 'isolate', node: backup.id, from: [one.id] });
    const served = await Promise.all(
      [one, two].map((client) => endsWithin(stage, 3_000, stage.write(client, 'x', client.spec.name))),
    );
    return served.filter(Boolean).length === 1
      ? 'only one of the clients is served'
      : 'both are served, by two different servers';
  },
  answer: 'only one of the clients is served',
  ruleOff: 'E02',
  anomaly: 'both are served, by two different servers',
};
