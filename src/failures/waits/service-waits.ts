import { groupBy } from '../../base/group-by.ts';
import { showPath } from '../../harness/nodes/variables/value.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { fieldsOf } from '../own-code/variable.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import { groupName, requestsOf } from '../record/requests.ts';
import { stateAt } from '../record/saved-state.ts';
import { CONFIGURATION_NUMBER } from '../trail/numbers.ts';
import { liveGroups } from './group.ts';
import { eventBeforeEnd, lastEventOf, PATIENCE_MS, timeOf, type Wait } from './wait.ts';

const END = Number.POSITIVE_INFINITY;

/**
 * The leaders of groups that move shards by themselves, each with the conditions at which its background loops turn back. A leader
 * that sits on entries of an earlier term comes first, and then the one that is furthest behind.
 */
export function groupWaits(run: RecordedRun, code: ParsedCode): Wait[] {
  const callers = groupBy(requestsOf(run), ({ from }) => groupName(run, from));
  const leaders = liveGroups(run).flatMap(({ leader }) => {
    if (leader === undefined || !callers.has(groupName(run, leader))) return [];
    const numbers = fieldsOf(code.variables.at(leader, END))
      .filter(([path]) => CONFIGURATION_NUMBER.test(showPath(path)))
      .map(([, variable]) => variable);
    const [number] = numbers.sort((a, b) => Number(b.text) - Number(a.text));
    const last = stateAt(run, leader, END).log.at(-1);
    const isLeftOver =
      last !== undefined && last.term < run.statusAt(leader, END).term && last.index > run.appliedAt(leader, END);
    return {
      leader,
      num: Number(number?.text ?? 0),
      since: number?.writer.event,
      leftOver: isLeftOver ? last : undefined,
    };
  });
  leaders.sort((a, b) => Number(!a.leftOver) - Number(!b.leftOver) || a.num - b.num);
  return leaders.map(({ leader, num, since, leftOver }) => {
    const stays = since === undefined ? '' : `, which has been in configuration ${num} since ${timeOf(run, since)}`;
    const { term } = run.statusAt(leader, END);
    const sits =
      leftOver &&
      `is leader of term ${term} and has appended no entry, so index ${leftOver.index} of term ${leftOver.term} cannot commit (Raft §5.4.2)`;
    const [event, missing] = [lastEventOf(run, leader), { since: eventBeforeEnd(run, PATIENCE_MS) }];
    const criteria = (['propose', 'send'] as const).map((effect) => ({ event, effect, missing }));
    return { node: leader, text: sits ?? `leads its group${stays}`, criteria };
  });
}
