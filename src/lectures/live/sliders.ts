import type { PlayRequest, Slider } from '../../report/pages/lecture-data.ts';
import type { LectureSystem, System } from '../compare/system.ts';
import type { Question, RuleOff } from '../question.ts';

/** The settings of systems that have a slider, with values that are worth trying. */
const SETTINGS: readonly Omit<Slider, 'usual'>[] = [
  { id: 'uncertaintyMs', title: 'Maximum clock error', unit: 'ms', values: [0.1, 1, 3, 7, 15, 30, 60, 100] },
  { id: 'coordinatorReplicas', title: 'Replicas of the coordinator', unit: '', values: [1, 3, 5] },
  { id: 'confirmations', title: 'Confirmations', unit: '', values: [1, 2, 3, 6] },
  { id: 'attackerShare', title: 'The attacker’s share of the hash power', unit: '', values: [0.1, 0.3, 0.45, 0.6] },
];

const LATENCY: Slider = { id: 'latency', title: 'Latency', unit: '×', values: [0.25, 0.5, 1, 2, 4], usual: 1 };

/** Only the systems of comparisons have settings and sizes. */
type Adjustable = LectureSystem & Partial<Pick<System, 'settings' | 'with' | 'sizes'>>;

export function slidersOf(question: Question, { playedOn = question.system }: RuleOff): Slider[] {
  const [system, without]: [Adjustable, Adjustable] = [question.system, playedOn];
  const settings = SETTINGS.flatMap((setting): Slider[] => {
    const usual = system.settings?.[setting.id];
    // A setting in which the two systems differ is the rule itself. A setting of 0 has no part in the question.
    if (!usual || usual === 'auto' || usual !== without.settings?.[setting.id]) return [];
    return [{ ...setting, usual, values: [...new Set([...setting.values, usual])].sort((a, b) => a - b) }];
  });
  const { of: title = '', usual = 0, all = [] } = system.sizes ?? {};
  // A question's script names its servers, so there may be more of them but not fewer.
  const values = all.filter((size) => size >= usual);
  return [...settings, LATENCY, ...(values.length > 1 ? [{ id: 'size', title, unit: '', values, usual }] : [])];
}

/** A question and the switch of its rule, on a system and a network with other numbers. */
export function withNumbers(
  question: Question,
  ruleOff: RuleOff,
  numbers: PlayRequest['numbers'],
): [Question, RuleOff] {
  const { latency = 1, size, ...settings } = numbers;
  const adjusted = (usual: Adjustable): LectureSystem => {
    const system =
      Object.keys(settings).length === 0 ? usual : (usual.with?.({ ...usual.settings, ...settings }) ?? usual);
    return size === undefined
      ? system
      : { ...system, deploy: (at, clients) => (system as System).deploy(at, clients, size) };
  };
  const latencyMs = (from: string, to: string) => {
    const [least, most] = question.topology.latencyMs(from, to);
    return [least * latency, most * latency] as const;
  };
  return [
    { ...question, system: adjusted(question.system), topology: { ...question.topology, latencyMs } },
    ruleOff.playedOn === undefined ? ruleOff : { ...ruleOff, playedOn: adjusted(ruleOff.playedOn) },
  ];
}
