import { isFirstBoot, oncePerRun, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { sizeOf } from '../../testkit/lab-test/observed-run/saved-text.ts';
import type { Message } from '../../testkit/raft/messages/message.ts';
import { MessageReader } from '../../testkit/raft/messages/message-reader.ts';
import { groupByNames, type Step } from '../../testkit/raft/messages/step.ts';

/** The steps of a Raft group as the rules for single steps take them, and what the whole run teaches about its messages. */
export interface RaftSteps {
  servers: readonly number[];
  steps: Step[];
  reader: MessageReader;
}

/** The Raft groups of a run. The messages have the positions that they have in the record. */
export const raftStepsOf = oncePerRun((run): { groups: readonly RaftSteps[]; messages: readonly Message[] } => {
  const { record } = run;
  const messages = record.messages.map(({ from, to, method, args, value }) => ({
    from,
    to,
    method,
    args: record.texts[args] ?? '',
    reply: record.texts[value ?? -1] ?? '',
  }));
  const stops = new Set(record.stops.map(({ node, event }) => `${node} ${event}`));
  const groups = new Map<number, RaftSteps>();
  const begun = new Set<RaftSteps>();
  const last = record.steps.findLast(({ told }) => told !== 'output');
  for (const recorded of record.steps) {
    const { node, event, role } = recorded;
    if (role !== undefined && !groups.has(node)) {
      const servers = groupByNames(node, (id) => record.nodes[id]?.name);
      const group = { servers, steps: [], reader: new MessageReader(servers) };
      for (const server of servers) groups.set(server, group);
    }
    const group = groups.get(node);
    if (group === undefined) continue;
    const step = stepOf(run, recorded, messages, stops.has(`${node} ${event}`) || recorded === last);
    group.steps.push(step);
    // A request before the first election would make all of its kind look like pre-votes.
    if (role !== undefined && (recorded.told !== 'boot' || step.sends.length > 0)) begun.add(group);
    group.reader.learnFromStep(begun.has(group) ? step : { ...step, sends: [] });
  }
  return { groups: [...new Set(groups.values())], messages };
});

function stepOf(run: RecordedRun, step: RecordedStep, messages: readonly Message[], isCut: boolean): Step {
  const { event, atMs, node, told, persists = [] } = step;
  const message = messages[step.message ?? -1];
  const { texts } = run.record;
  const saved = persists.at(-1);
  return {
    event,
    atMs,
    node,
    isBoot: told === 'boot',
    isFirstBoot: isFirstBoot(step),
    isCut,
    arrived: told === 'rpc' ? message : undefined,
    returned: run.messageOf(step)?.returned === event ? message : undefined,
    mayBeLate: step.mayBeLate ?? false,
    sends: step.sends?.flatMap((place) => messages[place] ?? []) ?? [],
    replies: step.replies?.flatMap((place) => messages[place] ?? []) ?? [],
    applies: step.applies?.map(({ index }) => index) ?? [],
    installs: step.installs?.map(({ index }) => index) ?? [],
    commands: step.applies?.map(({ command }) => texts[command] ?? '') ?? [],
    role: step.role?.isInferred ? undefined : step.role,
    saved: saved && {
      // The record has only the beginning of a very long text.
      size: saved.rest.endsWith('…') ? Number.NaN : sizeOf(saved),
      text: () => run.savedAt(node, event),
    },
    snapshot: texts[persists.findLast(({ snapshot }) => snapshot !== undefined)?.snapshot ?? -1],
    taken: texts[step.observes?.findLast(({ topic }) => topic === 'snapshot')?.value ?? -1],
    shortensLog: false,
  };
}
