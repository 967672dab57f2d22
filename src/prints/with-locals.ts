import type { Quote, QuotedLines } from '../failures/explain/quoted-lines.ts';
import { describeValue } from '../testkit/lab-test/excerpt.ts';
import { passesIn, sharedValues } from './passes.ts';
import { hasSameSteps, playProbes, type Replay } from './replay.ts';

const VALUES_MAX = 6;

/** Gives quoted lines the values that a replay has read there. Returns its argument unless that replay is the same run. */
export async function withLocals(quoted: QuotedLines, replay: Replay): Promise<QuotedLines> {
  const { place, proved, guesses } = quoted;
  const lines = proved ? [...guesses, proved] : guesses;
  const prints = lines.map(({ file, line }) => ({ file, line, expressions: [] }));
  const { probes = [], record } = (await playProbes(prints, replay)) ?? {};
  if (record === undefined || !hasSameSteps(replay.record, record)) return quoted;
  const withValues = (line: Quote): Quote => {
    const { event, note, hasThrown } = line;
    const step = record.steps.find((each) => each.event === event);
    const passes = (step ? passesIn(step, probes) : []).filter(({ print }) => print === prints[lines.indexOf(line)]);
    const outcome = note === 'yes' || note === 'no' ? note === 'yes' : undefined;
    const read = sharedValues(hasThrown ? passes.slice(-1) : passes, outcome).map(describeValue);
    return { ...line, values: [...new Set([...line.values, ...read])].slice(0, VALUES_MAX) };
  };
  return { place, proved: proved && withValues(proved), guesses: guesses.map(withValues) };
}
