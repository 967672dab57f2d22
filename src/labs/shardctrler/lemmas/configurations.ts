import { groupBy } from '../../../base/group-by.ts';
import type { KeyEvent } from '../../../failures/obligations/key-event.ts';
import { cause, mistake, seen } from '../../../failures/obligations/key-event.ts';
import { firstOf, type Obligation, stepsOf } from '../../../failures/obligations/obligation.ts';
import type { ParsedCode } from '../../../failures/own-code/parsed-code.ts';
import { describeDifference, type Variable, variableAt } from '../../../failures/own-code/variable.ts';
import { field, showCommand } from '../../../failures/record/describe-step.ts';
import { type Attempts, attemptsOf } from '../../../failures/record/requests.ts';
import type { Focus } from '../../../failures/slice/focus.ts';
import { configsIn, partOf } from '../../../failures/trail/configs-in.ts';
import { type Holding, holdingsOf } from '../../../failures/trail/holdings.ts';
import { READ, type Trail } from '../../../failures/trail/trail.ts';
import type { Action } from '../../../testkit/lab-test/actions/action.ts';
import type { Json, RecordedRun } from '../../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../../testkit/lab-test/observed-run/run-record.ts';
import { immutableHistory, membership, replicaAgreement } from '../contract.ts';

/** So many configurations up to the wrong one are followed. */
const CONFIGS_MAX = 40;

/** A query of the shard controller that has returned. */
interface Query {
  operation: Attempts;
  num: number;
  server: number;
  replied: number;
}

/** A configuration is computed alike on all replicas, and never changes. */
export const configurationsAreRight: Obligation<Trail> = (trail) => {
  const { run, code, question } = trail;
  const queries = queriesOf(run);
  const last = queries.at(-1);
  const { subject } = question;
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
  const isCompared = [replicaAgreement.name, immutableHistory.name].includes(question.property);
  const found =
    laterChange(run, code, subject, own) ??
    (isCompared ? firstOf(histories, ([num, all]) => divergence(run, code, num, all)) : undefined);
  if (found !== undefined) return found;
  if (query.num !== subject) return undefined;
  const stored = variableAt(variables, [...list, `[${query.num}]`]);
  const same = histories.get(query.num)?.filter(({ whole }) => whole === (own.at(-1)?.whole ?? whole)) ?? [];
  // A step that applies one entry has the statements of no other.
  const made = same.find(({ step }) => !step.isRestart && changesIn(run, step).length === 1) ?? same[0];
  if (made === undefined || !isReturned(stored, run.value(query.operation.value))) return undefined;
  const change = attemptsOf(run).findLast(
    ({ node, call }) => node === last.operation.node && call < last.operation.call,
  );
  if (query === last && change?.end && change.method !== 'query' && change.call > same[0]!.step.event) return undefined;
  const part = question.property === membership.name ? 'groups' : 'shards';
  const what: Action = applying(run, made.step, { kind: 'makes-config', num: query.num });
  return [cause(run, made.step.event, what, partIn(code, made, part))];
};

/** In the order of their returns. */
function queriesOf(run: RecordedRun): Query[] {
  const ended = attemptsOf(run).filter(({ method, end }) => method === 'query' && end !== undefined);
  return ended
    .sort((a, b) => (a.end ?? 0) - (b.end ?? 0))
    .flatMap((operation) => {
      const { to: server = -1, replied } = operation.requests.findLast(({ returned }) => returned !== undefined) ?? {};
      const num = Number(field(run.value(operation.value), 'num'));
      return replied === undefined ? [] : { operation, num, server, replied };
    });
}

/** The shards or the groups of a configuration that a step has made. */
function partIn(code: ParsedCode, { step, path, site }: Holding, name: string): Focus {
  const { parts } = variableAt(code.variables.at(step.node, step.event), path) ?? {};
  const segment = [...(parts?.keys() ?? [])].find((each) => each.toLowerCase() === `.${name}`);
  return segment === undefined ? { site } : { variable: [...path, segment] };
}

/** Has the clerk got the shards that the server has stored, and as many groups? */
function isReturned(stored: Variable | undefined, returned: Json): boolean {
  const shards = [...(partOf(stored, 'shards')?.parts?.values() ?? [])].map(({ text }) => Number.parseInt(text, 10));
  const groups = Object.keys(field(returned, 'groups') ?? {});
  return (
    `${shards}` === `${field(returned, 'shards')}` && groups.length === (partOf(stored, 'groups')?.parts?.size ?? 0)
  );
}

/** A configuration changes after it was made. */
function laterChange(run: RecordedRun, code: ParsedCode, num: number, own: readonly Holding[]): KeyEvent[] | undefined {
  const [first] = own;
  const changed = own.find(({ whole }) => whole !== first?.whole);
  if (first === undefined || changed === undefined) return undefined;
  const { step, path, site } = changed;
  const made = seen(run, first.step.event, applying(run, first.step, { kind: 'has-config', num }));
  if (step.isRestart || step.installs)
    return [made, cause(run, step.event, { kind: 'restores-other-config', num }, { site })];
  const part = code.variables
    .differencesIn(step)
    .find((each) => path.every((segment, depth) => each.path[depth] === segment));
  const what: Action = applying(run, step, { kind: 'changes-config', num, change: part && describeDifference(part) });
  return [made, { ...mistake(run, step.event, what, 'shardctrler.immutable-history'), site }];
}

/** Two servers compute different configurations with one number. */
function divergence(run: RecordedRun, code: ParsedCode, num: number, all: readonly Holding[]): KeyEvent[] | undefined {
  const made = all.filter(({ before, step }) => before === undefined && !step.isRestart && !step.installs);
  const [one] = made;
  const other = made.find(({ whole }) => whole !== one?.whole);
  if (one === undefined || other === undefined) return undefined;
  const { step, site } = other;
  const what: Action = applying(run, step, { kind: 'makes-other-config', num, other: run.name(one.step.node) });
  const first = seen(run, one.step.event, applying(run, one.step, { kind: 'makes-config', num }));
  const [own, others] = [step, one.step].map((each) => changesIn(run, each).map(({ index }) => index));
  if (own?.length && !own.some((index) => others?.includes(index)))
    return [first, cause(run, step.event, what, { site })];
  return [
    first,
    {
      ...mistake(run, step.event, what, 'shardctrler.replica-agreement'),
      ...partIn(code, other, 'shards'),
      isNondeterministic: true,
    },
  ];
}

/** A join, leave or move that a step carries out. */
interface Change {
  text: string;
  index: number;
}

/** The changes among the entries that a server has applied last; empty if the record does not have its log. */
function changesIn(run: RecordedRun, { node, event }: RecordedStep): Change[] {
  const entries = stepsOf(run, node, 0, event).findLast(({ applies }) => applies)?.applies ?? [];
  return entries
    .map(({ index, command }) => ({ index, text: showCommand(run.value(command), 90) }))
    .filter(({ text }) => !READ.test(text));
}

/** An action together with the changes that its step applies, if these are known. */
function applying(run: RecordedRun, step: RecordedStep, next: Action): Action {
  const changes = step.told === 'boot' ? [] : changesIn(run, step).map(({ text }) => text);
  return changes.length === 0 ? next : { kind: 'after-changes', changes, next };
}
