import { twoPhaseCommit, twoPhaseCommitWith } from '../compare/systems/two-phase-commit.ts';
import { datacenter } from '../compare/topology.ts';
import { ManualTransaction } from '../manual-transaction.ts';
import { askedAbout, inFile } from '../question.ts';
import { audit, BANK, inWords, openAccounts, SETTLED_MS, TRANSFER, untilPrepared } from './cast.ts';

export const CONCURRENCY_CONTROL_QUESTIONS = askedAbout(twoPhaseCommit, datacenter, {
  'between-gets': {
    question: `${BANK} T1 tries to run entirely between T2’s get(x) and get(y). What does T2 print?`,
    async play(stage) {
      const { one, two } = await openAccounts(stage);
      const t2 = new ManualTransaction(stage, two);
      const x = await t2.read('x');
      const t1 = stage.request(one, ...TRANSFER);
      await stage.sleep(50);
      const y = await t2.read('y');
      await t2.commit();
      await t1;
      return inWords(`${x},${Number.parseInt(y ?? '', 10)}`);
    },
    answer: 'T2 sees x = 10 and y = 10: nothing of T1',
    plantedBug: 'TP01',
    anomaly: 'T2 sees x = 10 and y = 9: half of T1',
    decidedBy: ['T2’s TC → A: get x', 'put x = 11'],
  },

  'half-told': {
    question: `${BANK} A has committed, but the COMMIT to B is still on its way. T2 reads x and y. What does it print?`,
    async play(stage) {
      const { b, tc, one, two } = await openAccounts(stage);
      const t1 = stage.request(one, ...TRANSFER);
      await untilPrepared(stage, b);
      stage.cut({ from: tc, to: b });
      await t1;
      await stage.sleep(5);
      const t2 = audit(stage, two);
      await stage.sleep(100);
      stage.mend({ from: tc, to: b });
      return inWords(await t2);
    },
    answer: 'T2 sees x = 11 and y = 9: all of T1',
    plantedBug: 'TP02',
    anomaly: 'T2 sees x = 11 and y = 10: half of T1',
    decidedBy: ['COMMIT ⇒ y = 9', 'T2’s TC → B: get y'],
  },

  'voluntary-abort': {
    question:
      'x is 10. T1 has added 1 to x, and then finds that the account to take it from does not exist. It aborts. What is x?',
    async play(stage) {
      const { one, two } = await openAccounts(stage);
      const t1 = new ManualTransaction(stage, one);
      await t1.write('x', '11');
      if ((await t1.read('no such account')) === null) await t1.abort();
      return `x = ${(await stage.read(two, 'x')).x}`;
    },
    answer: 'x = 10',
    plantedBug: 'TP03',
    anomaly: 'x = 11',
    decidedBy: ['put x = 11', 'put x = 11'],
  },

  deadlock: {
    question: 'T1 has used x and wants y. T2 has used y and wants x. How does it end?',
    async play(stage) {
      const { one, two } = await openAccounts(stage);
      const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
      await Promise.all([t1.read('x'), t2.read('y')]);
      const gets = Promise.all([t1.read('y'), t2.read('x')]);
      if (!(await stage.endsWithin(SETTLED_MS, gets))) return 'both wait forever';
      const committed = [await t1.commit(), await t2.commit()].filter(Boolean).length;
      return `${committed} commits, and ${2 - committed} is aborted`;
    },
    answer: '1 commits, and 1 is aborted',
    rule: 'the system must detect a deadlock, and abort a transaction (lecture 11)',
    bug: 'There is no deadlock detection.',
    patches: inFile('two-phase-commit/deadlock.ts', {
      find: 'return cycle.sort().at(-1);',
      replace: 'return undefined;',
    }),
    anomaly: 'both wait forever',
    decidedBy: ['T2’s TC → B: ABORT', 'T2’s TC → A: get x'],
  },

  forbidden: {
    question:
      'T1 gets x. T2 gets x and puts 2. Then T1 puts 1. The outcome, x = 1, is that of T2 before T1, so it would be right. Does two-phase locking let it happen?',
    async play(stage) {
      const { one, two } = await openAccounts(stage);
      const [t1, t2] = [new ManualTransaction(stage, one), new ManualTransaction(stage, two)];
      await t1.read('x');
      const second = (async () => {
        await t2.read('x');
        await t2.write('x', '2');
        return t2.commit();
      })();
      const hasWaited = !(await Promise.race([second, stage.sleep(100)]));
      await t1.write('x', '1');
      await t1.commit();
      await second;
      const { x } = await stage.read(one, 'x');
      return `${hasWaited ? 'no, T2 has to wait' : 'yes, T2 does not wait'}: x = ${x}`;
    },
    answer: 'no, T2 has to wait: x = 2',
    rule: 'a transaction must acquire a record’s lock before using it (lecture 11)',
    bug: 'A get takes no lock.',
    patches: inFile('two-phase-commit/participant.ts', {
      find: 'const isLocked = await this.#locks.acquire(tid, key);',
      replace: 'const isLocked = value === undefined || (await this.#locks.acquire(tid, key));',
    }),
    anomaly: 'yes, T2 does not wait: x = 1',
    decidedBy: [/^TC → A: get x/, 'T2’s TC → A: put x = 2'],
  },

  'simple-locking': {
    question:
      'T1 works on y for a long time, and then needs x. T2 only needs x. Simple locking would lock both records before T1 uses any. Does T2 have to wait with two-phase locking, too?',
    async play(stage) {
      const { b, tc, one, two } = await openAccounts(stage);
      stage.delay(tc, b, 200);
      const t1 = stage.request(one, { op: 'read', key: 'y' }, { op: 'read', key: 'x' });
      await stage.sleep(50);
      return Promise.race([
        stage.read(two, 'x').then(() => 'no: T2 uses x before T1 gets there'),
        t1.then(() => 'yes: T2 waits until T1 has ended'),
      ]);
    },
    answer: 'no: T2 uses x before T1 gets there',
    rule: 'a transaction acquires locks as needed, at the first use (lecture 11, The Question)',
    bug: 'Every record is locked before any is used.',
    playedOn: twoPhaseCommitWith({ simpleLocking: 1 }),
    anomaly: 'yes: T2 waits until T1 has ended',
    decidedBy: ['T2’s TC → A: get x', /^TC → A: get x/],
  },
});
