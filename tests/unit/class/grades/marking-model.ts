import { SPEC } from './small-class.ts';

export const IDS = ['ann', 'bob', 'cy'];
export const [PART] = SPEC.parts;
export const TESTS = PART.tests.map(({ id }) => id);

/** The rule that code with the result `breaks` breaks. */
export const BROKEN_RULE = 'raft.higher-term-wins';

/**
 * The rules of the manual, apart from all code of labs. An owner is a team, or a student without one. Besides a run's statuses, a
 * result may be `unrun`, if grading has stopped before it, or `breaks`, which fails unless its rule is waived.
 */
export class Model {
  worth = [4, 4];
  waive = [];
  /** "WHO TARGET" → the row that counts. */
  rows = new Map();

  constructor(team, works) {
    this.ownerOf = (id) => (team.includes(id) ? 'red' : id);
    this.works = Object.fromEntries([...IDS, 'red'].map((owner, i) => [owner, { ...works[i], version: 0 }]));
  }

  workOf = (id) => this.works[this.ownerOf(id)];
  worthOf = (target) => this.worth[TESTS.indexOf(target)] ?? this.worth[0] + this.worth[1];

  /** The results under the waivers. */
  resultsOf(id) {
    const { results, isAbsent } = this.workOf(id);
    if (isAbsent) return TESTS.map(() => 'unrun');
    const ofBreach = this.waive.includes(BROKEN_RULE) ? 'passed' : 'failed';
    return results.map((result) => (result === 'breaks' ? ofBreach : result));
  }

  /** The tests that pass thanks to a waiver. */
  sparedOf(id) {
    return TESTS.filter((_, i) => this.workOf(id).results[i] === 'breaks' && this.resultsOf(id)[i] === 'passed');
  }

  /** The results that a row is about; undefined while one of them is still to come. */
  resultsUnder({ who, target }) {
    const results = this.resultsOf(who).filter((_, i) => !TESTS.includes(target) || TESTS[i] === target);
    return results.includes('unrun') ? undefined : results.join();
  }

  isOutdated(row) {
    const now = this.resultsUnder(row);
    const hasOtherResults = now !== undefined && row.results !== undefined && now !== row.results;
    return hasOtherResults || row.version !== this.workOf(row.who).version;
  }

  apply({ tables, change }) {
    for (const row of this.rows.values()) row.results ??= this.resultsUnder(row);
    if (change?.worth) this.worth = change.worth;
    if (change?.waive) this.waive = change.waive;
    if (change?.results) this.workOf(change.id).results = change.results;
    if (change?.isNewCode) {
      this.workOf(change.id).version++;
      this.workOf(change.id).isAbsent = false;
    }
    for (const [key, row] of new Map(tables.flat().map((each) => [`${each.who} ${each.target}`, each]))) {
      const old = this.rows.get(key);
      const { version } = this.workOf(row.who);
      if (row.points === '') this.rows.delete(key);
      else if (old?.points !== row.points || old.reason !== row.reason)
        this.rows.set(key, { ...row, version, share: row.points / this.worthOf(row.target) });
    }
  }

  /** A student's own rows come before those of the group. */
  rowsOf(id) {
    return [...new Set([id, this.ownerOf(id)])].flatMap((who) =>
      [...this.rows.values()].filter((row) => row.who === who),
    );
  }

  /** The points of a student's rows without a test: bonuses and deductions. */
  addedTo(id) {
    return this.rowsOf(id).flatMap(({ target, points }) => (target === '' ? points : []));
  }

  needsReview = (id) => this.rowsOf(id).some((row) => this.isOutdated(row));

  /** The score, and the part of it that is a bonus; null without a score. */
  markOf(id) {
    if (this.needsReview(id)) return null;
    const set = (target) =>
      this.rowsOf(id)
        .filter((row) => row.target === target)
        .map(({ share }) => share * this.worthOf(target))[0];
    const results = this.resultsOf(id);
    const [first, second] = TESTS.map((test, i) => set(test) ?? { passed: this.worth[i], failed: 0 }[results[i]]);
    const sum = (all) => all.reduce((total, points) => total + points, 0);
    const added = this.addedTo(id);
    const earned = Math.max(0, (set('all') ?? set('2A') ?? first + second) + sum(added));
    if (Number.isNaN(earned)) return null;
    const { daysLate, isAbsent } = this.workOf(id);
    const afterLateness = (points) => Math.round(100 * points * (isAbsent ? 1 : 1 - daysLate / 4)) / 100;
    const bonus = Math.min(earned, sum(added.filter((points) => points > 0)));
    return { score: afterLateness(earned), bonus: afterLateness(bonus) };
  }

  score = (id) => this.markOf(id)?.score ?? null;
}
