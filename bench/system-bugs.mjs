// Measures how many bugs the stock commands catch: `npm run bench -- system-bugs [number…]`. Unlike the planted
// bugs of `labs compare --plant`, those of `unseen-systems` have no plan that is tuned to them. `3:power-cut:lecture`
// tries only these two on bug 3, which saves time.

import { bundleSystem } from '../src/lectures/compare/bundle-system.ts';
import { findConditions, findSystem } from '../src/lectures/compare/compare-choice.ts';
import { runOnSeeds } from '../src/lectures/compare/compare-systems.ts';
import { plansFor } from '../src/lectures/compare/fault-plans.ts';
import { planOf } from '../src/lectures/compare/run-plan.ts';
import { playQuestion } from '../src/lectures/play-question.ts';
import { LECTURES } from '../src/lectures/registry.ts';
import { loadReference } from '../src/round/selfcheck/load-reference.ts';
import { sized } from './sized.mjs';

/** System → its lecture, and its workloads. */
const STOCK = {
  'at-most-once': [2, 'records'],
  gfs: [3, 'records'],
  'vm-ft': [4, 'write-heavy'],
  zookeeper: [9, 'configuration'],
  chain: [10, 'write-heavy'],
  '2pc': [11, 'pairs'],
  frangipani: [12, 'projects'],
  spanner: [13, 'bank', 'pairs'],
  spark: [15, 'jobs'],
  memcache: [16, 'photos'],
  cops: [17, 'photos'],
  paxos: [22, 'read-heavy', 'write-heavy'],
  pbft: [23, 'write-heavy'],
};

/** No question about these systems takes longer, in virtual time. With a bug, one may wait for ever. */
const QUESTION_MS = 40_000;

function giveUpInTime({ world }) {
  world.scheduler.scheduleTask(QUESTION_MS, () => {
    throw new Error('no answer');
  });
}

/** `labs lecture N` */
async function byLecture({ system, patches }) {
  const { number, questions } = LECTURES.find((lecture) => lecture.number === STOCK[system][0]);
  for (const question of questions) {
    const play = (ruleOff) => playQuestion(question, ruleOff, { onStage: giveUpInTime }).catch(String);
    if (question.system.programs.module !== findSystem(system).programs.module) continue;
    const isCaught = (await play({ patches })) !== question.answer && (await play()) === question.answer;
    if (isCaught) return `labs lecture ${number}/${question.id}`;
  }
  return undefined;
}

/** `labs compare SYSTEM --workload W --faults all` */
async function byComparison({ system: id, patches }, planId) {
  const system = findSystem(id);
  for (const workload of STOCK[id].slice(1)) {
    const conditions = findConditions({ workload, topology: 'three-regions', faults: planId });
    for (const faults of plansFor(system, conditions.faults)) {
      const plan = planOf({ ...conditions, faults, seed: 1, clients: 48, requests: conditions.workload.usualRequests });
      const failure = await failureOf(system, plan, patches);
      if (failure === undefined) continue;
      const line = `labs compare ${id} --workload ${workload} --faults ${faults.id}`;
      if ((await failureOf(system, plan, [])) !== undefined) throw new Error(`${line} fails without the bug, too`);
      return `${line} (${failure.slice(0, 120)})`;
    }
  }
  return undefined;
}

function failureOf(system, plan, patches) {
  return runOnSeeds(system, plan, { submission: {}, patches }).then(
    ({ verdict, reason }) => (verdict === 'illegal' ? reason : undefined),
    String,
  );
}

export async function run(words) {
  const { UNSEEN_SYSTEM_BUGS: bugs } = await loadReference('planted-bugs', 'unseen-systems', 'index.ts');
  const wanted =
    words.length > 0
      ? words
      : sized(
          bugs.map((_, i) => `${i + 1}`),
          ['1'],
        );
  for (const [number, ...checks] of wanted.map((each) => each.split(':'))) {
    const bug = bugs[number - 1];
    // A patch that no longer fits must not count as a bug that was caught.
    await bundleSystem(findSystem(bug.system).programs.module, bug.patches);
    let caught;
    for (const check of checks.length > 0 ? checks : ['lecture', 'all']) {
      caught ??= await (check === 'lecture' ? byLecture(bug) : byComparison(bug, check));
    }
    console.log(`${number} ${bug.system}: ${bug.bug}: ${caught ?? 'MISSED'}`);
  }
}
