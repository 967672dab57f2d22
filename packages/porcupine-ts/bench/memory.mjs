// node bench/memory.mjs SHAPE MIB: checks a hard history under a budget, and prints how much this process has grown.
import { accept, checkOperations, reject } from '../dist/index.js';

/** For each shape: the first state, the state after an input, and the number of partitions. */
const SHAPES = {
  numbers: [0, (state, input) => (state * 31 + input) % 1_000_000_007],
  strings: ['x'.repeat(20_000), (state, input) => `${state}${input};`],
  arrays: [Array(1_000).fill(7), (state, input) => [...state, input]],
  maps: [new Map(Array(200).fill(7).entries()), (state, input) => new Map(state).set(state.size, input)],
  partitions: ['x'.repeat(2_000), (state, input) => `${state}${input};`, 20],
};

const [shape, mebibytes] = process.argv.slice(2);
const [initial, next, partitions = 1] = SHAPES[shape];
const model = {
  name: shape,
  init: () => initial,
  step: (state, { value }) => (value === 0 ? reject() : accept(next(state, value))),
  partitionKey: ({ key }) => key,
};
// Of sixteen concurrent operations, one fits nowhere, so the search tries every order of the others.
const history = Array.from({ length: 16 * partitions }, (_, i) => ({
  clientId: i,
  input: { key: i >> 4, value: i % 16 },
  callAt: 0,
  returnAt: 1,
}));
const before = process.memoryUsage.rss();
const { outcome, limit } = checkOperations(model, history, { maxMemoryBytes: mebibytes * 2 ** 20 });
const grown = (1024 * process.resourceUsage().maxRSS - before) / 2 ** 20;
console.log(`${outcome} (${limit}), ${grown.toFixed(0)} MiB`);
