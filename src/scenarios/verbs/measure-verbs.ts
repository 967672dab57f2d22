import { showNumber } from '../../base/show-number.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Budget, Measuring, Meter, MeterFilter, ReportOptions } from '../../sdk/scenario.ts';
import type { Measure } from '../../testkit/lab-test/measure.ts';
import { expectFields, expectValue, type Field, type Fields, FLAG } from '../expect-value.ts';
import { Mistake } from '../mistake.ts';
import type { Context } from '../play/context.ts';
import { FILTER_FIELDS } from '../play/message-filters.ts';

const MEASURES_MAX = 20;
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

/** The costs since a call of `measure()`. */
interface Stretch {
  chooses(kind: 'request' | 'reply', from: SimNode, to: SimNode): boolean;
  messages: number;
  bytes: number;
  savedBytes: number;
  latenciesMs: number[];
}

/** @param measures gets those that the test reports. */
export function measureVerbs(context: Context, measures: Measure[]): Measuring {
  const { driver, handles } = context;
  let running: Set<Stretch> | undefined;
  return {
    measure: driver.action((filter: MeterFilter = {}) => {
      expectFields(filter, FILTER);
      const [senders, receivers] = [filter.from, filter.to].map((end) => end && handles.nodesOf([end].flat()));
      const chooses: Stretch['chooses'] = (kind, from, to) =>
        (filter.kind ?? kind) === kind && (senders?.includes(from) ?? true) && (receivers?.includes(to) ?? true);
      running ??= watchCosts(driver.world);
      return meterOf(context, { chooses, messages: 0, bytes: 0, savedBytes: 0, latenciesMs: [] }, running);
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

/** Adds the costs of a world to the stretches in the returned set. */
function watchCosts(world: World): Set<Stretch> {
  const running = new Set<Stretch>();
  const onMessage = (body: string, ...message: Parameters<Stretch['chooses']>): void => {
    for (const stretch of running) {
      if (!stretch.chooses(...message)) continue;
      stretch.messages++;
      stretch.bytes += Buffer.byteLength(body);
    }
  };
  world.observers.add({
    onSend: ({ from, to, args }) => onMessage(args, 'request', from, to),
    onReply({ from, to, isDuplicate }, value) {
      // The network has made the copy, and nobody gets its reply.
      if (!isDuplicate) onMessage(value, 'reply', to, from);
    },
    onPersist({ disk }, _, snapshot) {
      for (const stretch of running)
        stretch.savedBytes += disk.stateSizeBytes + (snapshot === undefined ? 0 : disk.snapshotSizeBytes);
    },
    onReturn({ spec }, _method, _args, _value, _callId, sinceMs) {
      if (spec.isClient) for (const { latenciesMs } of running) latenciesMs.push(world.nowMs - sinceMs);
    },
  });
  return running;
}

function meterOf({ driver }: Context, stretch: Stretch, running: Set<Stretch>): Meter {
  const { world } = driver;
  const sinceMs = world.nowMs;
  let untilMs: number | undefined;
  const elapsedMs = (): number => (untilMs ?? world.nowMs) - sinceMs;
  running.add(stretch);
  return driver.strict<Meter>('the result of measure()', {
    get messages() {
      return stretch.messages;
    },
    get bytes() {
      return stretch.bytes;
    },
    get savedBytes() {
      return stretch.savedBytes;
    },
    get latenciesMs() {
      return [...stretch.latenciesMs];
    },
    get elapsedMs() {
      return elapsedMs();
    },
    stop: driver.action(() => {
      running.delete(stretch);
      untilMs ??= world.nowMs;
    }),
    expectAtMost: driver.action((budget: Budget) => {
      expectFields(budget, BUDGET);
      expectValue(Object.keys(budget).length > 0, 'a budget, such as { messages: 200 }', budget);
      const latencyMs = stretch.latenciesMs.reduce((longest, ms) => Math.max(longest, ms), 0);
      const costs = { ...stretch, latencyMs, elapsedMs: elapsedMs() };
      for (const [key, most] of Object.entries(budget) as [keyof Budget, number][]) {
        if (costs[key] <= most) continue;
        const { message, unit } = EXCESS[key];
        const during = unit === 'ms' ? '' : ` in ${showNumber(costs.elapsedMs / 1000)} s`;
        throw driver.failedAssertion({
          message,
          expected: `at most ${showNumber(most, 3)} ${unit}`,
          actual: `${showNumber(costs[key], 3)} ${unit}${during}`,
        });
      }
    }),
  });
}
