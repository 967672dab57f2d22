import type { KeyValue } from '../mapreduce.ts';
import type { NodeRuntime } from '../runtime.ts';

/** Takes time, or ends the worker's process, before a call with this file name or key. */
export type Disturbance = (name: string, process: Pick<NodeRuntime, 'exit'>) => Promise<void>;

/**
 * An application of MapReduce (Go: a plugin of `mrapps`): two pure functions, and the disturbances of the worker
 * that calls them. The disturbances are apart, so that a job's correct result can be computed from the functions alone.
 */
export interface Application {
  map(fileName: string, content: string): KeyValue[];
  reduce(key: string, values: readonly string[]): string;
  disturbMap?: Disturbance;
  disturbReduce?: Disturbance;
}

export type ApplicationName =
  'wc' | 'indexer' | 'mtiming' | 'rtiming' | 'jobcount' | 'early_exit' | 'crash' | 'nocrash';

/** Every application, under its name in the Go lab. */
export const APPLICATIONS: Readonly<Record<ApplicationName, Application>> = {
  // Counts words.
  wc: { map: (_fileName, content) => wordsIn(content).map(counted), reduce: count },
  // For every word the files that it occurs in.
  indexer: {
    map: (fileName, content) => [...new Set(wordsIn(content))].map((word) => ({ key: word, value: fileName })),
    reduce: (_word, fileNames) => `${fileNames.length} ${[...fileNames].sort().join(',')}`,
  },
  // Every map takes a second: do they run in parallel?
  mtiming: { map: (fileName) => [counted(fileName)], reduce: count, disturbMap: () => sleep(1_000) },
  // The same for every reduce.
  rtiming: { map: tenKeys, reduce: count, disturbReduce: () => sleep(1_000) },
  // Every map takes two to five seconds, which is slow but no reason to run it again.
  jobcount: { map: tenKeys, reduce: count, disturbMap: () => sleep(2_000 + Math.random() * 3_000) },
  // Some reduces take long: does everybody wait for them?
  early_exit: {
    map: (fileName) => [counted(fileName)],
    reduce: count,
    async disturbReduce(fileName) {
      if (/sherlock|tom/.test(fileName)) await sleep(3_000);
    },
  },
  crash: { map: fourFacts, reduce: joinSorted, disturbMap: crashOrDelay, disturbReduce: crashOrDelay },
  nocrash: { map: fourFacts, reduce: joinSorted },
};

/** The words of a text: the longest runs of letters. */
function wordsIn(text: string): string[] {
  return text.split(/\P{L}+/u).filter((word) => word !== '');
}

function counted(key: string): KeyValue {
  return { key, value: '1' };
}

/** The same ten keys for every file, so that every file takes part in every reduce. */
function tenKeys(): KeyValue[] {
  return [...'abcdefghij'].map(counted);
}

function fourFacts(fileName: string, content: string): KeyValue[] {
  return [
    { key: 'a', value: fileName },
    { key: 'b', value: String(fileName.length) },
    { key: 'c', value: String(content.length) },
    { key: 'd', value: 'xyzzy' },
  ];
}

function count(_key: string, values: readonly string[]): string {
  return String(values.length);
}

function joinSorted(_key: string, values: readonly string[]): string {
  return [...values].sort().join(' ');
}

/** Every third call ends the process, and another third takes up to ten seconds. */
async function crashOrDelay(_name: string, process: Pick<NodeRuntime, 'exit'>): Promise<void> {
  const fate = Math.random();
  // The call must never return.
  if (fate < 0.33) await new Promise(() => process.exit(1));
  else if (fate < 0.66) await sleep(Math.random() * 9_999);
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
