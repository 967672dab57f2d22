import { rack } from '../../compare/topologies/rack.ts';
import type { Question } from '../question.ts';
import { LIVE_MS, machinesOf } from './machines.ts';
import { MIDNIGHT_MS, type Submission, submissionServer } from './submission-server.ts';

const inWords = (submission: Submission | undefined) => (submission?.isLate ? 'late' : 'in time');

export const midnight: Question = {
  id: 'midnight',
  question:
    'Under VMware FT, homework arrives just before the deadline’s timer goes off, and the primary says “in time”. The backup gets the log entry a little later. Then the primary crashes. What does the course staff see?',
  system: submissionServer,
  topology: rack,
  async play(stage) {
    const { primary, backup, one, two } = machinesOf(stage);
    stage.name({ Alyssa: one, staff: two });
    stage.delay(primary, backup, 20);
    await stage.sleep(MIDNIGHT_MS - 5 - stage.world.nowMs);
    const told = await stage.call<Submission>(one, 'HandIn', 'Alyssa');
    stage.crash(primary);
    await stage.sleep(LIVE_MS);
    const seen = await stage.call<Submission>(two, 'Show', 'Alyssa');
    return `Alyssa is told “${inWords(told)}”, and the staff sees “${inWords(seen)}”`;
  },
  answer: 'Alyssa is told “in time”, and the staff sees “in time”',
  ruleOff: {
    rule: 'the backup ignores its own timer, and sees the interrupt at the same instruction as the primary (lecture 4)',
    bug: 'The backup handles the interrupts of its own timer.',
    patches: [
      {
        file: 'vm-ft/hypervisor.ts',
        find: "if (this.role !== 'live') return;\n        hardware.setTimeout(() => {",
        replace:
          "hardware.setTimeout(() => {\n          if (this.role === 'backup') void vm.interrupt({ type: 'timer', id });",
      },
    ],
  },
  anomaly: 'Alyssa is told “in time”, and the staff sees “late”',
};
