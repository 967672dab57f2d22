import type { Suspect } from '../failures/slice/suspect.ts';
import { describePass, type Pass, passesIn } from './passes.ts';
import { hasSameSteps, playProbes, type Replay } from './replay.ts';

type Quoted = Pick<Suspect, 'file' | 'line' | 'event' | 'note' | 'values'>;

const VALUES_MAX = 6;

/**
 * Gives quoted lines the values that a replay has read there: local variables, and the operands that have decided a
 * condition. The lines stay as they are unless that replay is the same run.
 */
export async function withLocals<Line extends Quoted>(
  lines: readonly Line[],
  replay: Replay,
): Promise<readonly Line[]> {
  const prints = lines.map(({ file, line }) => ({ file, line, expressions: [] }));
  const { probes = [], record } = (await playProbes(prints, replay)) ?? {};
  if (record === undefined || !hasSameSteps(replay.record, record)) return lines;
  return lines.map((line, place) => {
    const step = record.steps.find(({ event }) => event === line.event);
    const passes = (step ? passesIn(step, probes) : []).filter(({ print }) => print === prints[place]);
    return { ...line, values: valuesOf(line, passes) };
  });
}

/** A line that has run several times in its event gets the values of the last time with the quoted outcome. */
function valuesOf({ note, values }: Quoted, passes: readonly Pass[]): readonly string[] {
  if (passes.some(({ isTooMany }) => isTooMany)) return values;
  const outcome = note === 'yes' || note === 'no' ? note === 'yes' : undefined;
  const alike = passes.map(describePass).filter(({ holds }) => outcome === undefined || holds === outcome);
  const read = alike.at(-1)?.values;
  if (!read?.length) return values;
  const varies = alike.some((each) => each.values.join() !== read.join());
  if (passes.length > 1)
    return [...read.slice(0, VALUES_MAX), ...(varies ? [`the last of ${alike.length} times`] : [])];
  const nameOf = (value: string) => value.split(/ = | is (?:true|false)$/)[0];
  const others = values.filter((value) => !read.some((each) => nameOf(each) === nameOf(value)));
  const changes = others.filter((value) => nameOf(value) === value);
  return [...new Set([...changes, ...read, ...others])].slice(0, VALUES_MAX);
}
