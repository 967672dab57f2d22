import { within } from '../../testkit/lab-test/within.ts';
import { pbft } from '../compare/systems/pbft.ts';
import { rack } from '../compare/topology.ts';
import { askedAbout, inFile } from '../question.ts';
import { castOf, corrupt, inspect, SUSPECTED_MS, tellTwoExplanations } from './cast.ts';

export const PBFT_QUESTIONS = askedAbout(pbft, rack, {
  'one-reply': {
    question: 'C1 has written x = 1, and reads it. The quickest replica lies. What if C1 believed the first reply?',
    whatIf: true,
    async play(stage) {
      const { R0, R1, R2, last, C1 } = castOf(stage);
      await stage.write(C1, 'x', '1');
      await stage.sleep(1);
      stage.begin();
      stage.leaveOut(/^(pre|commit|messages)|executed$/);
      await corrupt(stage, R0, 'wrong results');
      for (const honest of [R1, R2, last]) stage.delay(honest, C1, 1);
      return `C1 reads ${(await stage.read(C1, 'x')).x}`;
    },
    answer: 'C1 reads 1',
    plantedBug: 'PB01',
    anomaly: 'C1 reads a lie',
    decidedBy: ['reply: 1', 'reply: a lie'],
  },

  'forged-request': {
    question: 'C1 writes x = 1. The primary passes the request on with another value. What does C1 read afterwards?',
    async play(stage) {
      const { R0, C1 } = castOf(stage);
      stage.leaveOut(/^(prepare|commit|reply|request|view-change|asks|in view)|read x$|executed$/);
      await corrupt(stage, R0, 'forged writes');
      await stage.write(C1, 'x', '1');
      return `C1 reads ${(await stage.read(C1, 'x')).x}`;
    },
    answer: 'C1 reads 1',
    plantedBug: 'PB02',
    anomaly: 'C1 reads a forgery',
    decidedBy: ['new-view 1', 'x = a forgery'],
  },

  'two-stories': {
    question:
      'The primary tells R1 and R2 that sequence number 1 is a write, and R3 that it is empty. What if backups did as they are told, as in Raft?',
    whatIf: true,
    play: tellTwoExplanations,
    answer: 'only one story is executed',
    rule: 'backups compare what they were told: a request needs 2f matching prepares (PBFT, section 4.2)',
    bug: 'A replica executes a request as soon as it has the pre-prepare.',
    patches: inFile(
      'pbft/replica.ts',
      { remove: 'commits.length < this.#group.quorum || ' },
      { remove: 'if (prepares.length < this.#group.quorum - 1) return;' },
    ),
    anomaly: 'honest replicas execute different things as number 1',
    decidedBy: ['pre-prepare #1: no-op', 'pre-prepare #1: no-op'],
  },

  'three-replicas': {
    question:
      'Raft needs three replicas for one failure. What if PBFT had three, waited for two, and its primary sent each backup a different request?',
    whatIf: true,
    play: tellTwoExplanations,
    answer: 'only one story is executed',
    rule: 'tolerating f Byzantine replicas takes 3f + 1, so that any two quorums share an honest one (PBFT, section 3)',
    bug: 'There are three replicas, so two quorums may share only the liar.',
    playedOn: { ...pbft, deploy: (deployment, clients) => pbft.deploy(deployment, clients, 3) },
    anomaly: 'honest replicas execute different things as number 1',
    decidedBy: ['R3 → R1: prepare', 'R0 → R2: pre-prepare'],
  },

  'silent-primary': {
    question:
      'The primary answers all messages, but assigns no sequence number to the request of C1. Is the request ever executed?',
    async play(stage) {
      const { R0, R1, C1 } = castOf(stage);
      stage.leaveOut(/^(prepare|commit|reply|view-change)|executed$/);
      await corrupt(stage, R0, 'no pre-prepares');
      const done = await within(stage.world, 2 * SUSPECTED_MS, stage.write(C1, 'x', '1'));
      return done === undefined
        ? 'no: the backups never hear of it'
        : `yes, in view ${(await inspect(stage, R1)).view}`;
    },
    answer: 'yes, in view 1',
    rule: 'a client that waits tells all replicas, and they replace a primary that does nothing (PBFT, section 4.1)',
    bug: 'A client asks the primary alone.',
    patches: inFile('pbft/client.ts', { find: '; asked = replicas)', replace: '; )' }),
    anomaly: 'no: the backups never hear of it',
    decidedBy: ['C1 → R1: request', 'C1 → R0: request'],
  },

  'lone-accuser': {
    question: 'The primary is honest. R3 is Byzantine, and asks for a view change. Do the others follow?',
    async play(stage) {
      const { R1, last } = castOf(stage);
      await stage.call(last, 'accuse');
      await stage.sleep(10);
      const { view } = await inspect(stage, R1);
      return view === 0 ? 'no: they stay in view 0' : 'yes: one liar can depose a primary';
    },
    answer: 'no: they stay in view 0',
    rule: 'a replica joins a view change only when f + 1 others ask for it (PBFT, section 4.5.2)',
    bug: 'A replica joins any view change.',
    patches: inFile('pbft/replica.ts', { find: 'later.length > this.#group.f', replace: 'later.length > 0' }),
    anomaly: 'yes: one liar can depose a primary',
    decidedBy: ['R3 → R0: view-change 1', 'R3 → R0: view-change 1'],
  },

  'third-phase': {
    question:
      'Only R3 gets enough prepares for x = A and then x = B. The others change the view without R3, and choose the other order. What if R3 executed what is prepared, without commits?',
    whatIf: true,
    async play(stage) {
      const { R0, R1, R2, last: R3, C1, C2 } = castOf(stage);
      stage.name({ C2 });
      const others = [R0, R1, R2];
      for (const from of [...others, R3]) stage.cut({ from, to: from === R0 ? [R1] : others });
      stage.cut({ from: C1, to: R1 });
      stage.leaveOut(/^(messages|pre|commit|reply|request|view-change|asks|in view)/);
      stage.note('R0 proposes #1: x = A and #2: x = B; prepares reach R3 alone');
      const first = stage.write(C1, 'x', 'A');
      await stage.sleep(10);
      const second = stage.write(C2, 'x', 'B');
      await stage.sleep(10);
      stage.partition([R3]);
      await stage.sleep(SUSPECTED_MS);
      for (const from of others) stage.mend({ from, to: others });
      await Promise.all([first, second]);
      stage.mend({ from: R3, to: others });
      stage.connectAll();
      await stage.sleep(1_000);
      const { x } = (await inspect(stage, R3)).registers;
      return `R1 ends with x = ${(await inspect(stage, R1)).registers.x}, and R3 with x = ${x}`;
    },
    answer: 'R1 ends with x = A, and R3 with x = A',
    rule: 'a replica executes only after 2f + 1 commits, so that every view change hears of the request (PBFT, section 4.2)',
    bug: 'A replica executes a request as soon as it is prepared.',
    patches: inFile('pbft/replica.ts', { remove: 'commits.length < this.#group.quorum || ' }),
    anomaly: 'R1 ends with x = A, and R3 with x = B',
    decidedBy: ['R3: 1 executed', 'R3: 1 executed'],
  },

  'lying-successor': {
    question:
      'C1 has written x = 1 while R3 was away. The view changes, and the new primary R1 says that nothing was prepared. Does R3 get the write?',
    async play(stage) {
      const { R0, R1, last: R3, C1 } = castOf(stage);
      stage.leaveOut(/^(pre|commit|reply|request|view-change|asks|in view|y =)|executed$/);
      await corrupt(stage, R1, 'empty new view');
      stage.partition([R3]);
      await stage.write(C1, 'x', '1');
      stage.partition([R0, R3]);
      const next = stage.write(C1, 'y', '2');
      await stage.sleep(SUSPECTED_MS);
      stage.connectAll();
      await next;
      await stage.sleep(1_000);
      const { view, registers } = await inspect(stage, R3);
      return registers.x === '1' ? `yes, in view ${view}` : 'no: R3 goes on without it';
    },
    answer: 'yes, in view 2',
    rule: 'backups compute from the signed view changes what a new view must contain (PBFT, section 4.4)',
    bug: 'Backups believe the list of the new primary.',
    patches: inFile('pbft/group.ts', {
      remove: 'if (digestOf(offered) !== digestOf(carriedOver(viewChanges))) return false;',
    }),
    anomaly: 'no: R3 goes on without it',
    decidedBy: ['new-view 2', 'R3: new-view 1'],
  },
});
