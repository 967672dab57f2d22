// Finds the wrong step of a failing run: the first event after which it no longer helps to mend the planted bug.
import { readFileSync } from 'node:fs';
import vm from 'node:vm';
import { VmHost } from '../dist/harness/nodes/vm-host.js';
import { runTest } from '../dist/labs/lab-test/run-test.js';
import { mendable } from './mendable.mjs';
import { codeWith } from './planted-bug.mjs';

/** Realms of the nodes that have started in this run. A realm cannot be reached from outside in another way. */
let realms = [];
const { createContext } = vm;
vm.createContext = (...args) => {
  const realm = createContext(...args);
  realms.push(realm);
  return realm;
};

/** Points between the start and the failure that are tried before halving: mending may help early, and again late. */
const POINTS = 24;

/** The code of the reference, with a planted bug that can be mended or without one. */
export async function codeOf(bug, { entry }) {
  const { submission } = await codeWith(bug === undefined ? [] : mendable(bug.patches), entry);
  return { code: readFileSync(submission.bundleFiles[entry.name].codePath, 'utf8'), fileName: 'submission.js' };
}

/** @param mendedAfter the event after which the bug is mended in every node. */
export async function runMended(bundle, test, seed, mendedAfter = Number.POSITIVE_INFINITY) {
  realms = [];
  const host = new VmHost(bundle);
  try {
    return await runTest(test, {
      seed,
      host,
      variation: { checks: 'strict' },
      onTrace({ event }) {
        if (event >= mendedAfter) for (const realm of realms) realm.isMended = true;
      },
    });
  } finally {
    host.close();
  }
}

/** The subject of a failure: a bug may show itself in one run in several places. */
function subjectOf({ evidence, expected }) {
  return evidence.find(({ role }) => role !== 'consequence')?.text ?? expected;
}

/** @returns the number of the wrong event; undefined where nothing that is mended later than the start helps. */
export async function findWrongStep(bundle, test, seed) {
  const { failure } = await runMended(bundle, test, seed);
  const fails = async (event) => {
    const other = (await runMended(bundle, test, seed, event)).failure;
    return other?.property === failure.property && subjectOf(other) === subjectOf(failure);
  };
  let [helps, isLate] = [-1, failure.event];
  for (let point = POINTS - 1; point >= 0 && helps < 0; point--) {
    const event = Math.max(1, Math.floor((failure.event * point) / POINTS));
    if (await fails(event)) isLate = event;
    else helps = event;
  }
  if (helps < 0) return undefined;
  while (isLate - helps > 1) {
    const middle = (helps + isLate) >> 1;
    if (await fails(middle)) isLate = middle;
    else helps = middle;
  }
  return isLate;
}
