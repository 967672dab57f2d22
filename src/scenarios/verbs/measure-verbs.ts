import { showNumber } from '../../base/show-number.ts';
import type { Budget, Measuring, Meter, MeterFilter, ReportOptions } from '../../sdk/scenario.ts';
import { goingOn, leniencyFor } from '../../testkit/lab-test/checks.ts';
import type { Measure } from '../../testkit/lab-test/measure.ts';
import type { Words } from '../../testkit/lab-test/observations/kind.ts';
import { expectFields, expectValue, type Field, type Fields, FLAG } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import { FILTER_FIELDS } from '../play/message-filters.ts';
import type { Stretch } from '../play/meters.ts';
import { brokenBy, doubtfulScenario } from '../play/verdicts.ts';

const MEASURES_MAX = 20;
const TIMED_CALL = 'the latency of a call';
const MEASURE_NAME = /^\P{Cc}{1,60}$/u;

const { kind, from, to } = FILTER_FIELDS;
const FILTER: Fields<MeterFilter> = { kind, from, to };
const AMOUNT: Field = ['a number from 0 on', (value) => Number.isFinite(value) && Number(value) >= 0];
const BUDGET: Fields<Budget> = {
  messages: AMOUNT,
  bytes: AMOUNT,
  savedBytes: AMOUNT,
  latencyMs: AMOUNT,
  elapsedMs: AMOUNT,
};

const EXCESS: Record<keyof Budget, { message: string; unit: string }> = {
  messages: { message: 'the nodes have sent too many messages', unit: 'messages' },
  bytes: { message: 'the nodes have sent too many bytes', unit: 'bytes' },
  savedBytes: { message: 'the nodes have saved too many bytes', unit: 'bytes' },
  latencyMs: { message: 'an operation has taken too long', unit: 'ms' },
  elapsedMs: { message: 'the measured part of the test has taken too long', unit: 'ms' },
};

/** @param measures gets those that the test reports. */
export function measureVerbs(context: Context, measures: Measure[]): Measuring {
  const { driver, handles } = context;
  return {
    measure: driver.action((filter: MeterFilter = {}) => {
      expectFields(filter, FILTER);
      const [senders, receivers] = [filter.from, filter.to].map((end) => end && handles.nodesOf([end].flat()));
      const chooses: Stretch['chooses'] = (kind, from, to) =>
        (filter.kind ?? kind) === kind && (senders?.includes(from) ?? true) && (receivers?.includes(to) ?? true);
      return meterOf(context, { chooses, messages: 0, bytes: 0, savedBytes: 0, latenciesMs: [] });
    }),
    report: driver.action((name: string, value: number, options: ReportOptions = {}) => {
      expectValue(typeof name === 'string' && MEASURE_NAME.test(name), 'a name of up to 60 characters', name);
      expectValue(Number.isFinite(value), `a finite number for '${name}'`, value);
      expectFields(options, { isHigherBetter: FLAG });
      if (measures.some((each) => each.name === name))
        throw new Mistake(`it reports '${name}' twice`, 'give each measure a name of its own');
      if (measures.length === MEASURES_MAX) throw new Mistake(`it reports more than ${MEASURES_MAX} measures`);
      measures.push({ name, value, ...(options.isHigherBetter && { isHigherBetter: true }) });
    }),
  };
}

function meterOf(context: Context, stretch: Stretch): Meter {
  const { driver, meters, faults } = context;
  const { world, demands } = driver;
  const sinceMs = world.nowMs;
  // The test has left these calls hanging under its faults, and measures something else.
  const hanging = new Set(faults.areBlocking ? world.pendingCalls.filter((call) => call.sinceMs < sinceMs) : []);
  const pendingMs = (): number[] =>
    world.pendingCalls
      .filter((call) => call.node.spec.isClient && !hanging.has(call) && !meters.isBlocked(call.node))
      .map((call) => world.nowMs - call.sinceMs);
  let end: { atMs: number; pendingMs: number[] } | undefined;
  const read = (): Omit<Meter, 'stop' | 'expectAtMost'> => {
    meters.onRead();
    const latenciesMs = [...stretch.latenciesMs, ...(end?.pendingMs ?? pendingMs())];
    return { ...stretch, latenciesMs, elapsedMs: (end?.atMs ?? world.nowMs) - sinceMs };
  };
  meters.start(stretch);
  return driver.strict<Meter>('the result of measure()', {
    get messages() {
      return read().messages;
    },
    get bytes() {
      return read().bytes;
    },
    get savedBytes() {
      return read().savedBytes;
    },
    get latenciesMs() {
      return read().latenciesMs;
    },
    get elapsedMs() {
      return read().elapsedMs;
    },
    stop: driver.action(() => {
      meters.stop(stretch);
      end ??= { atMs: world.nowMs, pendingMs: pendingMs() };
    }),
    expectAtMost: driver.action((budget: Budget) => {
      expectFields(budget, BUDGET);
      expectValue(Object.keys(budget).length > 0, 'a budget, such as { messages: 200 }', budget);
      const { latenciesMs, ...counted } = read();
      if (budget.latencyMs !== undefined) demands.demand(TIMED_CALL, () => doubtfulScenario({ kind: 'no-call-timed' }));
      if (budget.latencyMs !== undefined && latenciesMs.length > 0) demands.observe(TIMED_CALL);
      const costs = { ...counted, latencyMs: latenciesMs.reduce((longest, ms) => Math.max(longest, ms), 0) };
      for (const [key, most] of Object.entries(budget) as [keyof Budget, number][]) {
        if (costs[key] <= most) continue;
        const { message, unit } = EXCESS[key];
        const during = unit === 'ms' ? '' : ` in ${showNumber(costs.elapsedMs / 1000)} s`;
        const expected = `at most ${showNumber(most, 3)} ${unit}`;
        exceed(context, { message, expected, actual: `${showNumber(costs[key], 3)} ${unit}${during}` });
      }
      meters.onBudgetMet();
    }),
  });
}

/** The test goes on if the staff have waived the budget. */
function exceed({ driver, meters: { rule } }: Context, words: Words): void {
  const isWaived = rule !== undefined && !driver.isInFinalCheck && leniencyFor(driver.world, rule) === 'waived';
  goingOn(driver.world, () => {
    throw isWaived ? brokenBy(rule, words, []) : driver.failedAssertion(words);
  });
}
