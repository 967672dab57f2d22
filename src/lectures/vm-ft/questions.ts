import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { guestOnVmFt, vmFt } from '../compare/systems/vm-ft.ts';
import { rack } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import { recordsIn } from '../rpc/records-in.ts';
import type { Stage } from '../stage.ts';

/** Time from the boot of the submission server to midnight, ms. */
const MIDNIGHT_MS = 1_000;

/** The machines, of which the first one is the primary; and two clients. */
function machinesOf(stage: Stage): Record<'primary' | 'backup' | 'one' | 'two', SimNode> {
  const { system } = stage;
  const [primary, backup] = system.servers as [SimNode, SimNode];
  const [one, two] = system.clients as [SimNode, SimNode];
  stage.name({ C1: one, primary, backup, 'shared disk': stage.node('disk server'), C2: two });
  return { primary, backup, one, two };
}

/** Time in which the other machine notices a failure and goes live, ms. */
const LIVE_MS = 1_000;

/** The lecture's example: a guest that enforces a deadline, and gives out receipts. */
const submissionServer = guestOnVmFt('homework', { midnightMs: MIDNIGHT_MS });

interface Submission {
  isLate: boolean;
  receipt: number;
}

const lateOrInTime = (submission: Submission | undefined) => (submission?.isLate ? 'late' : 'in time');

export const VM_FT_QUESTIONS = askedAbout(vmFt, rack, {
  midnight: {
    question:
      'Under VMware FT, homework arrives just before the deadline’s timer goes off, and the primary says “in time”. The backup gets the log entry a little later. Then the primary crashes. What does the course staff see?',
    system: submissionServer,
    async play(stage) {
      const { primary, backup, one, two } = machinesOf(stage);
      stage.name({ Alyssa: one, staff: two });
      stage.delay(primary, backup, 20);
      await stage.sleep(MIDNIGHT_MS - 5 - stage.world.nowMs);
      const told = await stage.call<Submission>(one, 'HandIn', 'Alyssa');
      stage.crash(primary);
      await stage.sleep(LIVE_MS);
      const seen = await stage.call<Submission>(two, 'Show', 'Alyssa');
      return `Alyssa is told “${lateOrInTime(told)}”, and the staff sees “${lateOrInTime(seen)}”`;
    },
    answer: 'Alyssa is told “in time”, and the staff sees “in time”',
    rule: 'the backup ignores its own timer, and sees the interrupt at the same instruction as the primary (lecture 4)',
    bug: 'The backup handles the interrupts of its own timer.',
    patches: inFile('vm-ft/hypervisor.ts', {
      find: "if (this.role !== 'live') return;\n        hardware.setTimeout(() => {",
      replace:
        "hardware.setTimeout(() => {\n          if (this.role === 'backup') void vm.interrupt({ type: 'timer', id });",
    }),
    anomaly: 'Alyssa is told “in time”, and the staff sees “late”',
    decidedBy: ['log: timer', 'backup: after midnight'],
  },

  'pending-timer': {
    question:
      'The primary crashes before midnight, so its timer never goes off. The backup has ignored its own timer so far. Alyssa hands in her homework after midnight. Is it late?',
    system: submissionServer,
    async play(stage) {
      const { primary, one } = machinesOf(stage);
      stage.name({ Alyssa: one });
      stage.crash(primary);
      await stage.sleep(MIDNIGHT_MS + LIVE_MS);
      return (await stage.call<Submission>(one, 'HandIn', 'Alyssa'))?.isLate
        ? 'yes: the homework is late'
        : 'no: for the guest, midnight never comes';
    },
    answer: 'yes: the homework is late',
    rule: 'a backup that goes live takes over the devices, with the interrupts that the guest still waits for (lecture 4)',
    bug: 'The guest’s timers die with the primary.',
    patches: inFile('vm-ft/hypervisor.ts', { remove: 'this.#vm.resume();' }),
    anomaly: 'no: for the guest, midnight never comes',
    decidedBy: ['backup: after midnight', 'Alyssa in time'],
  },

  receipt: {
    question:
      'The guest gives out a receipt with a random number. Both machines execute the same instructions. Does the backup know the same number?',
    system: submissionServer,
    async play(stage) {
      const { primary, one, two } = machinesOf(stage);
      const told = await stage.call<Submission>(one, 'HandIn', 'Ben');
      stage.crash(primary);
      await stage.sleep(LIVE_MS);
      const seen = await stage.call<Submission>(two, 'Show', 'Ben');
      return told?.receipt === seen?.receipt ? 'yes: it has the same number' : 'no: it has another number';
    },
    answer: 'yes: it has the same number',
    rule: 'the log has the results of instructions that are not functions of the state (lecture 4)',
    bug: 'The backup executes such instructions itself.',
    patches: inFile('vm-ft/hypervisor.ts', {
      find: "const at = this.#vm.instructions;\n    if (this.role === 'live') {",
      replace: 'const at = this.#vm.instructions;\n    if (at > 0) {',
    }),
    anomaly: 'no: it has another number',
    decidedBy: ['log: packet', 'log: packet'],
  },

  'output-rule': {
    question:
      'x is 10. A client sets it to 11, but the log entry with its request gets lost, and then the primary crashes. What was the client told, and what does the backup have?',
    async play(stage) {
      const { primary, backup, one, two } = machinesOf(stage);
      await stage.write(one, 'x', '10');
      stage.begin();
      stage.cut({ from: primary, to: backup });
      const request = { id: 'last', steps: [{ op: 'write', key: 'x', value: '11' }] };
      const isTold = await stage.endsWithin(100, stage.call(one, 'request', request));
      stage.crash(primary, one);
      await stage.sleep(LIVE_MS);
      return `the client ${isTold ? 'was told “done”' : 'was told nothing'}, and x = ${(await stage.read(two, 'x')).x}`;
    },
    answer: 'the client was told nothing, and x = 10',
    plantedBug: 'E01',
    anomaly: 'the client was told “done”, and x = 10',
    decidedBy: [/log: packet.*lost/, 'primary → C1: output'],
  },

  'second-output': {
    question:
      'The primary has appended a record and crashes just after it has sent the reply, which gets lost. The backup has the record, too, and discarded its reply. The client asks again. How many records are there?',
    async play(stage) {
      const { primary, one, two } = machinesOf(stage);
      stage.cut({ from: primary, to: one });
      const appending = stage.request(one, { op: 'append', key: 'list', value: 'record' });
      await stage.sleep(5);
      stage.crash(primary);
      await appending;
      return recordsIn(stage, two);
    },
    answer: 'one record',
    rule: 'the backup has the guest’s whole memory, so it detects a duplicate: TCP by its numbers, our guest by XIDs (lecture 4, cut-over)',
    bug: 'The guest executes every copy of a request.',
    patches: inFile('rpc/server.ts', { remove: 'if (result !== undefined) return { result };' }),
    anomaly: '2 records',
    decidedBy: ['C1 → backup: Append', '⇒ list = record, record'],
  },

  alone: {
    question: 'The primary waits for the backup before every output. What if the backup crashes?',
    async play(stage) {
      const { backup, one } = machinesOf(stage);
      stage.crash(backup);
      const isServed = await stage.endsWithin(5_000, stage.write(one, 'x', '1'));
      return isServed ? 'the primary goes on alone' : 'the service hangs';
    },
    answer: 'the primary goes on alone',
    rule: 'if either machine cannot talk to the other one any more, it provides the service alone (lecture 4, logging channel)',
    bug: 'Only the backup watches whether the other machine is alive.',
    patches: inFile('vm-ft/hypervisor.ts', {
      find: 'else if (this.#hasBackup && isSilent',
      replace: "else if (this.role === 'backup' && isSilent",
    }),
    anomaly: 'the service hangs',
    decidedBy: ['shared disk → primary: won', /log: packet.*lost/],
  },

  'split-brain': {
    question:
      'Primary and backup are both alive, but cannot talk to each other, so that each believes that the other is dead. One client reaches only the first, another one only the second. Who is served?',
    async play(stage) {
      const { primary, backup, one, two } = machinesOf(stage);
      stage.isolate(primary, [backup, two]);
      stage.isolate(backup, [one]);
      const served = await Promise.all(
        [one, two].map((client) => stage.endsWithin(3_000, stage.write(client, 'x', client.spec.name))),
      );
      return served.filter(Boolean).length === 1
        ? 'only one of the clients is served'
        : 'both are served, by two different servers';
    },
    answer: 'only one of the clients is served',
    plantedBug: 'E02',
    anomaly: 'both are served, by two different servers',
    decidedBy: ['lost ⇒ halted', 'backup: live'],
  },

  'new-backup': {
    question:
      'A client writes x. The primary crashes, the backup goes live, and the first machine comes back as the new backup. Then the second machine crashes. Can the client still read x?',
    async play(stage) {
      const { primary: first, backup: second, one } = machinesOf(stage);
      await stage.write(one, 'x', '1');
      stage.begin({ first, second });
      stage.crash(first);
      await stage.sleep(LIVE_MS);
      stage.restart(first);
      await stage.sleep(LIVE_MS);
      stage.crash(second);
      const reading = stage.read(one, 'x');
      if (!(await stage.endsWithin(5_000, reading))) return 'no: no machine goes live';
      return (await reading).x === '1' ? 'yes: the first machine goes live, and has x' : 'no: x is lost';
    },
    answer: 'yes: the first machine goes live, and has x',
    rule: 'the test-and-set decides once for each pair of machines (lecture 4, shared disk)',
    bug: 'All pairs have the same flag on the shared disk, which the first failure has set.',
    patches: inFile('vm-ft/hypervisor.ts', { remove: 'this.#pair = String(hardware.random());' }),
    anomaly: 'no: no machine goes live',
    decidedBy: ['first: won', 'lost ⇒ halted'],
  },

  'waits-again': {
    question:
      'The primary has served alone, without waiting for anybody. Now it has a new backup, whose acknowledgements take 50 ms. Does a reply wait for them?',
    async play(stage) {
      const { primary, backup, one } = machinesOf(stage);
      stage.crash(backup);
      await stage.sleep(LIVE_MS);
      stage.restart(backup);
      await stage.sleep(LIVE_MS);
      stage.begin();
      stage.delay(backup, primary, 50);
      const writing = stage.write(one, 'x', '1');
      const isEarly = await stage.endsWithin(40, writing);
      await writing;
      return isEarly ? 'no: the client is answered before the acknowledgement' : 'yes: the reply waits';
    },
    answer: 'yes: the reply waits',
    plantedBug: 'E01',
    anomaly: 'no: the client is answered before the acknowledgement',
    decidedBy: ['ack (late)', 'primary → C1: output'],
  },
});
