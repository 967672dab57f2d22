// How often does labs explain show the wrong step? Every planted bug, except those of shardkv, is mended while it runs, to find that step.

import { keyRows } from '../dist/failures/explain/key-rows.js';
import { Story } from '../dist/failures/explain/story.js';
import { describeStep } from '../dist/failures/record/describe-step.js';
import { RecordedRun } from '../dist/failures/record/recorded-run.js';
import { VmHost } from '../dist/harness/nodes/vm-host.js';
import { observedRun } from '../dist/labs/lab-test/observed-run/observed-run.js';
import { definedTest } from '../dist/labs/registry.js';
import { loadLabBugs } from '../dist/selfcheck/load-lab-bugs.js';
import { sized } from './sized.mjs';
import { codeOf, findWrongStep } from './wrong-step.mjs';

/** Further runs: the failure is noticed late, or by another test than the bug's own. */
const MORE_RUNS = [
  ['R01', 'raft/election/many-elections', 1],
  ['R01', 'raft/log/swarm', 1],
  ['R02', 'raft/election/many-elections', 1],
  ['R02', 'raft/persistence/persist-2', 1],
  ['R05', 'raft/election/re-election', 1],
  ['R05', 'raft/election/swarm', 1],
  ['R06', 'raft/log/backup', 1],
  ['R06', 'raft/persistence/persist-3', 1],
  ['R06', 'raft/persistence/figure-8', 3],
  ['R07', 'raft/log/rejoin', 1],
  ['R07', 'raft/log/backup', 1],
  ['R19', 'raft/log/swarm', 12],
  ['R19', 'raft/persistence/swarm', 5],
  ['R21', 'raft/persistence/figure-8-commit', 1],
  ['R21', 'raft/persistence/figure-8-commit', 2],
  ['R22', 'raft/log/start-in-flight', 1],
  ['R22', 'raft/log/swarm', 4],
  ['R22', 'raft/log/swarm', 6],
  ['R27', 'raft/persistence/figure-8-commit', 1],
  ['R27', 'raft/log/rejoin', 1],
  ['R32', 'raft/snapshots/late-snapshots', 1],
  ['R32', 'raft/snapshots/late-snapshots', 2],
  ['R32', 'raft/snapshots/swarm', 5],
  ['R32', 'raft/snapshots/swarm', 7],
  ['K01', 'kvraft/service/many-partitions-many-clients', 2],
  ['K01', 'kvraft/service/swarm', 1],
  ['K01', 'kvraft/service/swarm', 2],
  ['K03', 'kvraft/service/swarm', 1],
  ['K03', 'kvraft/service/swarm', 3],
  ['K03', 'kvraft/service/retry-at-new-leader', 1],
  ['K04', 'kvraft/snapshots/snapshot-unreliable-recover-concurrent-partition', 3],
  ['K04', 'kvraft/snapshots/swarm', 1],
  ['K07', 'kvraft/service/deposed-leader', 1],
  ['K07', 'kvraft/service/swarm', 1],
  ['K07', 'kvraft/service/swarm', 2],
  ['C10', 'shardctrler/swarm', 2],
  ['C10', 'shardctrler/swarm', 4],
  ['C10', 'shardctrler/stale-leader', 1],
  ['M03', 'mapreduce/crash', 1],
  ['M03', 'mapreduce/any-faults', 3],
];

export async function run() {
  let [shown, all] = [0, 0];
  const seconds = [];
  const bugs = (await loadLabBugs()).filter(({ part, control }) => part !== 'shardkv' && control === undefined);
  const own = bugs.map((bug) => [bug, bug.scenario, 1]);
  const more = MORE_RUNS.map(([bugId, id, seed]) => [bugs.find((bug) => bug.id === bugId), id, seed]);
  for (const [bug, id, seed] of sized([...own, ...more], more.slice(0, 1))) {
    const test = definedTest(id);
    const buggy = await codeOf(bug, test);
    const before = process.cpuUsage();
    const { run: failed, observations } = await observedRun(test, 'record', () => ({ seed, host: new VmHost(buggy) }));
    const story = new Story(new RecordedRun(observations.record), failed.failure);
    const rows = keyRows(story);
    const { user, system } = process.cpuUsage(before);
    seconds.push((user + system) / 1e6);
    const wrongStep = await findWrongStep(buggy, test, seed);
    if (wrongStep === undefined) {
      console.log(`${bug.id} ${id}@${seed}: nothing helps that is mended after the start`);
      continue;
    }
    const isShown =
      rows.some((row) => row.moment === wrongStep) ||
      (failed.failure.kind !== 'safety' && isRepeated(story, rows, wrongStep));
    all++;
    if (isShown) shown++;
    console.log(
      `${bug.id} ${id}@${seed}: event ${wrongStep} is wrong, ${isShown ? 'shown' : 'not shown'}; ${seconds.at(-1).toFixed(1)} s`,
    );
  }
  seconds.sort((a, b) => a - b);
  const median = seconds[seconds.length >> 1];
  console.log(
    `shown in ${shown} of ${all} runs; CPU time: median ${median?.toFixed(1)} s, most ${seconds.at(-1)?.toFixed(1)} s`,
  );
}

/** In a run that hangs or is too slow the wrong step happens again and again, with other numbers: one of them is enough. */
function isRepeated({ run: recorded }, rows, wrongStep) {
  const actionOf = (step) => describeStep(recorded, step).text.split(/["\d({]/)[0];
  const action = actionOf(recorded.step(wrongStep));
  return rows.some((row) => row.kind === 'step' && actionOf(row.step) === action);
}
