import { groupBy } from '../../../base/group-by.ts';
import { exactlyOnce, immutableHistory, membership, replicaAgreement } from '../../../contract/shardctrler.ts';
import type { RecordedStep, TextId } from '../../../testkit/lab-test/observed-run/run-record.ts';
import type { ParsedCode } from '../../own-code/parsed-code.ts';
import { type Variable, variableAt } from '../../own-code/variable.ts';
import { describeDifference } from '../../own-code/variable-history.ts';
import { field, showCall, showCommand } from '../../record/describe-step.ts';
import type { Json, RecordedRun } from '../../record/recorded-run.ts';
import { type Attempts, attemptsOf } from '../../record/requests.ts';
import type { Focus } from '../../slice/focus.ts';
import { type Holding, holdingsOf } from '../../trail/holdings.ts';
import type { Trail } from '../../trail/trail.ts';
import { READ } from '../../trail/trail.ts';
import type { KeyEvent } from '../key-event.ts';
import type { Obligation } from '../obligation.ts';
import { asMistake, cause, firstOf, mistake, seen, stepsOf } from '../obligation.ts';

/** So many configurations up to the wrong one are followed. */
const CONFIGS_MAX = 40;

/** A query of the shard controller that has returned. */
interface Query {
  operation: Attempts;
  asked: number;
  num: number;
  server: number;
  replied: number;
}

/** By the number of a configuration: its values on all servers, in the order of time. */
type Histories = ReadonlyMap<number, Holding[]>;

/** A configuration is computed alike on all replicas, once for each change, and never changes. */
export const configurationsAreRight: Obligation<Trail> = (trail) => {
  const { run, code, failure } = trail;
  const queries = queriesOf(run);
  const last = queries.at(-1);
  const subject = failure.subject ?? (failure.property === exactlyOnce.name ? last?.num : undefined);
  if (typeof subject !== 'number' || last === undefined || code === undefined) return undefined;
  const query = queries.findLast(({ num }) => num === subject) ?? last;
  const variables = code.variables.at(query.server, query.replied);
  const list = configsIn(variables);
  if (list === undefined) return undefined;
  const nums = Array.from({ length: CONFIGS_MAX }, (_, place) => Math.max(subject, last.num) + 1 - place).reverse();
  const paths = [...new Set([subject, ...nums])].filter((num) => num >= 0).map((num) => [...list, `[${num}]`]);
  const holdings = holdingsOf(run, code, paths).filter(({ whole }) => whole !== undefined);
  const histories = groupBy(holdings, ({ path }) => Number(path.at(-1)?.slice(1, -1)));
  const own = histories.get(subject)?.filter(({ step }) => step.node === query.server) ?? [];
  const isCompared = [replicaAgreement.name, immutableHistory.name].includes(failure.property);
  const found =
    laterChange(run, code, subject, own) ??
    (isCompared ? firstOf(histories, ([num, all]) => divergence(run, code, num, all)) : undefined) ??
    (failure.property === exactlyOnce.name ? repetition(run, histories) : undefined);
  if (found !== undefined) return found;
  const hadNewer = histories.get(last.num + 1)?.some(({ step }) => step.event < last.operation.call);
  if (last.num !== last.asked && (hadNewer || (last.asked >= 0 && last.num !== subject))) return answering(run, last);
  const stored = variableAt(variables, [...list, `[${query.num}]`]);
  const same = histories.get(query.num)?.filter(({ whole }) => whole === (own.at(-1)?.whole ?? whole)) ?? [];
  // A step that applies one entry has the statements of no other.
  const made = same.find(({ step }) => !step.isRestart && changesIn(run, step).length === 1) ?? same[0];
  if (made === undefined || !isReturned(stored, run.value(query.operation.value))) return answering(run, query);
  const change = attemptsOf(run).findLast(
    ({ node, call }) => node === last.operation.node && call < last.operation.call,
  );
  if (query === last && change?.end && change.method !== 'query' && change.call > same[0]!.step.event)
    return ignored(run, change);
  const part = failure.property === membership.name ? 'groups' : 'shards';
  const what = `${applying(run, made.step)}makes configuration ${query.num}`;
  const making = cause(run, made.step.event, what, partIn(code, made, part));
  // The other properties compare this configuration with something that may be the wrong one.
  const isProved =
    !isCompared &&
    failure.property !== exactlyOnce.name &&
    changesIn(run, made.step).length === 1 &&
    !made.step.isRestart &&
    !made.step.installs;
  return [isProved ? asMistake({ ...making, text: `${making.text} with the wrong ${part}` }) : making];
};

/** In the order of their returns. */
function queriesOf(run: RecordedRun): Query[] {
  const ended = attemptsOf(run).filter(({ method, end }) => method === 'query' && end !== undefined);
  return ended
    .sort((a, b) => (a.end ?? 0) - (b.end ?? 0))
    .flatMap((operation) => {
      const { to: server = -1, replied } = operation.requests.findLast(({ returned }) => returned !== undefined) ?? {};
      const [asked, num] = [[run.value(operation.args)].flat()[0], field(run.value(operation.value), 'num')];
      return replied === undefined ? [] : { operation, asked: Number(asked), num: Number(num), server, replied };
    });
}

function partOf(config: Variable | undefined, name: string): Variable | undefined {
  return [...(config?.parts ?? [])].find(([segment]) => segment.toLowerCase() === `.${name}`)?.[1];
}

/** The shards or the groups of a configuration that a step has made. */
function partIn(code: ParsedCode, { step, path, site }: Holding, name: string): Focus {
  const { parts } = variableAt(code.variables.at(step.node, step.event), path) ?? {};
  const segment = [...(parts?.keys() ?? [])].find((each) => each.toLowerCase() === `.${name}`);
  return segment === undefined ? { site } : { variable: [...path, segment] };
}

/** The path of a server's list or map of configurations, which are structs with a number and shards. */
export function configsIn({ parts }: Variable, path: readonly string[] = []): readonly string[] | undefined {
  if (partOf(parts?.get('[0]'), 'num') && partOf(parts?.get('[0]'), 'shards')) return path;
  return firstOf(parts ?? [], ([segment, part]) =>
    segment.startsWith('[') || segment === '.rf' ? undefined : configsIn(part, [...path, segment]),
  );
}

/** Has the clerk got the shards that the server has stored, and as many groups? */
function isReturned(stored: Variable | undefined, returned: Json): boolean {
  const shards = [...(partOf(stored, 'shards')?.parts?.values() ?? [])].map(({ text }) => Number.parseInt(text, 10));
  const groups = Object.keys(field(returned, 'groups') ?? {});
  return (
    `${shards}` === `${field(returned, 'shards')}` && groups.length === (partOf(stored, 'groups')?.parts?.size ?? 0)
  );
}

function answering(run: RecordedRun, { replied, asked, num }: Query): KeyEvent[] {
  const what = `answers ${run.method('query')}(${asked}) with configuration ${num}`;
  return [cause(run, replied, what, { field: 'config' })];
}

/** A configuration changes after it was made. */
function laterChange(run: RecordedRun, code: ParsedCode, num: number, own: readonly Holding[]): KeyEvent[] | undefined {
  const [first] = own;
  const changed = own.find(({ whole }) => whole !== first?.whole);
  if (first === undefined || changed === undefined) return undefined;
  const { step, path, site } = changed;
  const made = seen(run, first.step.event, `${applying(run, first.step)}has configuration ${num}`);
  if (step.isRestart || step.installs)
    return [made, cause(run, step.event, `restores another configuration ${num}`, { site })];
  const part = code.variables
    .differencesIn(step)
    .find((each) => path.every((segment, depth) => each.path[depth] === segment));
  const what = `${applying(run, step)}changes the existing configuration ${num}${part ? `: ${describeDifference(part)}` : ''}`;
  return [made, { ...mistake(run, step.event, what, 'copy-config'), site }];
}

/** Two servers compute different configurations with one number. */
function divergence(run: RecordedRun, code: ParsedCode, num: number, all: readonly Holding[]): KeyEvent[] | undefined {
  const made = all.filter(({ before, step }) => before === undefined && !step.isRestart && !step.installs);
  const [one] = made;
  const other = made.find(({ whole }) => whole !== one?.whole);
  if (one === undefined || other === undefined) return undefined;
  const { step, site } = other;
  const what = `${applying(run, step)}makes another configuration ${num} than ${run.name(one.step.node)} has made`;
  const first = seen(run, one.step.event, `${applying(run, one.step)}makes configuration ${num}`);
  const [own, others] = [step, one.step].map((each) => changesIn(run, each).map(({ index }) => index));
  if (own?.length && !own.some((index) => others?.includes(index)))
    return [first, cause(run, step.event, what, { site })];
  return [
    first,
    { ...mistake(run, step.event, what, 'same-config'), ...partIn(code, other, 'shards'), isNondeterministic: true },
  ];
}

/** The same join, leave or move makes a second configuration. */
function repetition(run: RecordedRun, histories: Histories): KeyEvent[] | undefined {
  const made = [...histories].flatMap(([num, all]) => {
    const first = all.find(({ step }) => !step.isRestart && changesIn(run, step).length > 0);
    return first ? { ...first, num, changes: changesIn(run, first.step) } : [];
  });
  // A request may be wrapped in a command with an id of its own.
  const isSame = (a: Change, b: Change) => a.id === b.id || (a.text === b.text && !a.text.includes('…'));
  const earlier = ({ step, changes }: (typeof made)[number]) =>
    made.findLast(
      (each) => each.step.event < step.event && each.changes.some((a) => changes.some((b) => isSame(a, b))),
    );
  const again = made.findLast(earlier);
  const first = again && earlier(again);
  if (again === undefined || first === undefined) return undefined;
  const what = `${applying(run, again.step)}makes configuration ${again.num} from the same change`;
  return [
    seen(run, first.step.event, `${applying(run, first.step)}makes configuration ${first.num}`),
    cause(run, again.step.event, what, { site: again.site }),
  ];
}

/** A change has returned without having made a configuration. */
function ignored(run: RecordedRun, { method, args, requests, end = 0 }: Attempts): KeyEvent[] {
  const { to = -1, arrived = 0, replied = end } = requests.findLast(({ returned }) => returned !== undefined) ?? {};
  const step = stepsOf(run, to, arrived, replied).findLast(({ applies }) => applies);
  const call = showCall(run.method(method), run.value(args));
  return [
    cause(run, step?.event ?? replied, `${step ? 'applies' : 'answers'} ${call}, and makes no new configuration`),
  ];
}

/** A join, leave or move that a step carries out. */
interface Change {
  /** Equal for the copies of a request. */
  id: TextId;
  text: string;
  index: number;
}

/** The changes among the entries that a server has applied last; empty if the record does not have its log. */
function changesIn(run: RecordedRun, { node, event }: RecordedStep): Change[] {
  const entries = stepsOf(run, node, 0, event).findLast(({ applies }) => applies)?.applies ?? [];
  return entries
    .map(({ index, command }) => ({ index, id: command, text: showCommand(run.value(command), 90) }))
    .filter(({ text }) => !READ.test(text));
}

/** `applies Leave([7]), and `; empty if the change is not known. */
function applying(run: RecordedRun, step: RecordedStep): string {
  const [first, ...rest] = step.told === 'boot' ? [] : changesIn(run, step);
  if (first === undefined) return '';
  return `applies ${rest.length > 0 ? `${rest.length + 1} changes` : first.text}, and `;
}
