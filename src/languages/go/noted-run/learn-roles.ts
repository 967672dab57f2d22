import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { Scalars } from './noted-values.ts';

type Role = NonNullable<RecordedStep['role']>;

/** A server's variables at some moment. */
export interface ServerState {
  scalars: Scalars;
  node: number;
  /** The server's number in its group. */
  me: number;
}

/** A server's variables at the moment at which it has told its term and role, or has sent a request. */
export interface RoleSample extends ServerState {
  /** True for a result of `GetState` or `Start`. A request may leave some time after it was made. */
  isAnswer: boolean;
  /** One of these numbers is the term; empty: unknown. */
  terms: readonly number[];
  isLeader: boolean | undefined;
}

interface Reading<Value> {
  path: string;
  read(state: ServerState): Value;
}

/** The least shares of the answers and of the requests that a variable must fit. */
const FIT = { answers: 0.95, requests: 0.6 } as const;

/**
 * Finds the variables with a server's term and role. Calling `GetState` after each step would change the run, and could fail it.
 * They may be the wrong variables, or be read between two writes that belong together, so a leader counts as seen only with a sample.
 *
 * @returns undefined unless the samples single them out.
 */
export function learnRoles(samples: readonly RoleSample[]): ((state: ServerState) => Role) | undefined {
  const paths = [...(samples.at(-1)?.scalars.keys() ?? [])];
  const term = best(
    paths.map((path): Reading<number> => ({ path, read: ({ scalars }) => Number(scalars.get(path)) })),
    samples.filter(({ terms }) => terms.length > 0),
    { fits: (value, { terms }) => terms.includes(value), name: /^\.(cur\w*)?term$/i },
  );
  const leading = samples.filter(({ isLeader }) => isLeader);
  const model = leading.find(({ isAnswer }) => isAnswer) ?? leading[0];
  const readings = paths.flatMap((path): Reading<boolean>[] => [
    { path, read: ({ scalars }) => scalars.get(path) === model?.scalars.get(path) },
    { path: `${path} is me`, read: ({ scalars, me }) => scalars.get(path) === String(me) },
  ]);
  const role = best(
    model === undefined ? [{ path: '', read: () => false }] : readings,
    samples.filter(({ isLeader }) => isLeader !== undefined),
    { fits: (value, { isLeader }) => value === isLeader, name: /(state|role|status|isleader)(\.v)?$/i },
  );
  if (term === undefined || role === undefined) return undefined;
  const leadership = (state: ServerState) => `${state.node} ${term.read(state)}`;
  const seen = new Set(leading.filter((each) => each.terms.includes(term.read(each))).map(leadership));
  return (state) => {
    const isLeader = role.read(state);
    return {
      term: term.read(state) || 0,
      isLeader,
      ...(isLeader && !seen.has(leadership(state)) && { isInferred: true }),
    };
  };
}

/** The reading that fits most answers, and then most requests. A name decides between those that fit about as well. */
function best<Value>(
  readings: readonly Reading<Value>[],
  samples: readonly RoleSample[],
  { fits, name }: { fits(value: Value, sample: RoleSample): boolean; name: RegExp },
): Reading<Value> | undefined {
  const [answers, requests] = [samples.filter(({ isAnswer }) => isAnswer), samples.filter(({ isAnswer }) => !isAnswer)];
  const shareOf = ({ read }: Reading<Value>, some: readonly RoleSample[]) =>
    some.length === 0 ? 1 : some.filter((sample) => fits(read(sample), sample)).length / some.length;
  const scored = readings
    .map((reading) => ({ reading, answers: shareOf(reading, answers), requests: shareOf(reading, requests) }))
    .filter((each) => samples.length > 0 && each.answers >= FIT.answers && each.requests >= FIT.requests);
  const most = Math.max(...scored.map((each) => each.answers));
  const fitting = scored.filter((each) => each.answers === most).sort((a, b) => b.requests - a.requests);
  const named = fitting.filter(({ reading }) => name.test(reading.path));
  const [first, second] = named.length > 0 ? named : fitting;
  return first?.requests === second?.requests ? undefined : first?.reading;
}
