import type { Rpc } from '../../../harness/network/rpc.ts';
import { EVENT, type NodeEvent } from '../../../harness/nodes/protocol.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Observer } from '../../../harness/observer.ts';
import type { World } from '../../../harness/world.ts';
import { type Evidence, evidence, naming } from '../../lab-test/failure.ts';
import type { Finding, RuleReport } from '../../lab-test/test-run.ts';
import { followsPaper } from '../contract.ts';
import type { Message } from '../messages/message.ts';
import { messageOf } from '../messages/message.ts';
import { MessageReader } from '../messages/message-reader.ts';
import { groupByNames, type Step } from '../messages/step.ts';
import { checkStep } from './check-step.ts';
import { GroupModel, type SeenStep, type Suspicion } from './group-model.ts';
import { type Premise, premisesOf } from './premises.ts';
import { STEP_RULES } from './statements.ts';

/** The guesses about messages are final after so many steps of a group, or so many changes. Until then the steps are kept. */
const LEARNING = { steps: 4_000, changes: 40 };

interface Group {
  servers: readonly number[];
  reader: MessageReader;
  model: GroupModel;
  /** Undefined once the guesses are final. */
  steps: Step[] | undefined;
  changes: number;
  premises: Set<Premise>;
}

const watches = new WeakMap<World, RuleWatch>();

/** The watch of a run of the search; undefined in other runs. */
export function ruleWatchOf(world: World): RuleWatch | undefined {
  return watches.get(world);
}

/** Checks every step of the Raft groups in a run. It only reads: the run is the same without it, unless somebody listens. */
export class RuleWatch implements Observer {
  /** Called with each suspicion, at the end of the step that raises it. */
  readonly listeners: ((suspicion: Suspicion) => void)[] = [];
  /** The number of schedules that a listener has played against the first sure suspicion. */
  attempts = 0;
  readonly #world: World;
  readonly #groups = new Map<number, Group>();
  readonly #messages = new WeakMap<Rpc, Message>();
  /** By node: the sender's id of an RPC → the RPC, until its reply or failure arrives. */
  readonly #pending: Map<number, Message>[] = [];
  readonly #snapshots: string[] = [];
  /** By event: its time. */
  readonly #times: number[] = [];
  #step: Step | undefined;

  /** Begins to watch. No server has started yet. */
  constructor(world: World) {
    this.#world = world;
    watches.set(world, this);
    world.observers.add(this);
  }

  get models(): GroupModel[] {
    return [...new Set(this.#groups.values())].map(({ model }) => model);
  }

  get suspicions(): Suspicion[] {
    return this.models.flatMap(({ suspicions }) => suspicions);
  }

  get report(): RuleReport {
    const premises = [...new Set([...this.#groups.values()].flatMap((group) => [...group.premises]))];
    const first = this.suspicions.find(({ isSure }) => isSure);
    if (first === undefined) return { premises };
    return {
      premises,
      broken: { rule: first.rule, isOfEntries: first.indices !== undefined, attempts: this.attempts },
    };
  }

  /** The note about the first sure suspicion of the run. Later ones may be its consequences. */
  get findings(): Finding[] {
    const knowsLogs = this.models.every(({ hasMissedEntries }) => !hasMissedEntries);
    const first = this.models
      .flatMap(({ wellFounded }) => wellFounded)
      .find(({ isSure, indices }) => isSure && (knowsLogs || indices === undefined));
    if (first === undefined) return [];
    const { rule, node, event, basis = [] } = first;
    const stepAs = (role: Evidence['role'], step: SeenStep) =>
      evidence(role, { event: step.event, node: this.#world.node(step.node) }, step.action);
    const wrong = stepAs('mistake', first);
    const finding: Finding = {
      reason: 'suspicion',
      key: `suspicion ${rule}`,
      kind: 'safety',
      ...naming(followsPaper),
      message: `${this.#world.node(node).spec.name} may have broken a rule of Raft`,
      expected: STEP_RULES[rule],
      actual: `judging by the messages and the saved state, ${wrong.text}`,
      hint: '',
      atMs: this.#times[event] ?? this.#world.nowMs,
      event,
      stack: '',
      evidence: [...basis.map((step) => stepAs('before', step)), wrong],
    };
    return [finding];
  }

  onBoot(node: SimNode): void {
    this.#pending[node.id] = new Map();
    const step = this.#stepOf(node);
    step.isBoot = true;
    step.isFirstBoot = !node.isRestarted;
  }

  onSend(rpc: Rpc): void {
    const message = this.#messageOf(rpc);
    this.#stepOf(rpc.from).sends.push(message);
    if (this.#groups.has(rpc.from.id)) this.#pending[rpc.from.id]?.set(rpc.senderRpcId, message);
  }

  onArrival(rpc: Rpc): void {
    this.#stepOf(rpc.to).arrived = this.#messageOf(rpc);
  }

  onReply(rpc: Rpc, value: string): void {
    const message = this.#messageOf(rpc);
    message.reply = value;
    this.#stepOf(rpc.to).replies.push(message);
  }

  onPersist(node: SimNode, state: string, snapshot: string | undefined): void {
    const step = this.#stepOf(node);
    step.saved = { size: state.length, text: () => state };
    if (snapshot === undefined || snapshot === (this.#snapshots[node.id] ?? '')) return;
    this.#snapshots[node.id] = snapshot;
    step.snapshot = snapshot;
    step.isTakenUnsaved = false;
  }

  onApply(node: SimNode, index: number, command: string): void {
    const step = this.#stepOf(node);
    step.applies.push(index);
    step.commands.push(command);
  }

  onObserve(node: SimNode, topic: string, value: string): void {
    if (topic === 'snapshot') Object.assign(this.#stepOf(node), { taken: value, isTakenUnsaved: true });
  }

  onApplySnapshot(node: SimNode, index: number): void {
    this.#stepOf(node).installs.push(index);
  }

  onRole(node: SimNode, term: number, isLeader: boolean): void {
    this.#stepOf(node).role = { term, isLeader };
    if (this.#groups.has(node.id)) return;
    const servers = groupByNames(node.id, (id) => this.#world.nodes[id]?.spec.name);
    const reader = new MessageReader(servers);
    const model = this.#newModel(servers, reader);
    const group: Group = { servers, reader, model, steps: [], changes: 0, premises: new Set() };
    for (const server of servers) this.#groups.set(server, group);
  }

  onStepEnd(node: SimNode, { kind, id, detail }: NodeEvent): void {
    const returned = kind === EVENT.reply ? this.#pending[node.id]?.get(id) : undefined;
    if (returned !== undefined) {
      this.#pending[node.id]?.delete(id);
      if (detail === 1) Object.assign(this.#stepOf(node), { returned, mayBeLate: this.#world.holds.mayHold(node) });
    }
    if (this.#step !== undefined) this.#check(this.#step, this.#step.node !== node.id || !node.isAlive);
  }

  #check(step: Step, isCut: boolean): void {
    this.#step = undefined;
    this.#times[step.event] = step.atMs;
    step.isCut = isCut;
    const group = this.#groups.get(step.node);
    if (group === undefined) return;
    if (group.steps !== undefined && group.reader.learnFromStep(step)) {
      group.changes++;
      group.model = this.#newModel(group.servers, group.reader);
      group.premises.clear();
      for (const earlier of group.steps) follow(group, earlier);
    }
    if ((group.steps?.push(step) ?? 0) > LEARNING.steps || group.changes > LEARNING.changes) group.steps = undefined;
    const { suspicions } = group.model;
    const known = suspicions.length;
    follow(group, step);
    for (const suspicion of suspicions.slice(known)) for (const listener of this.listeners) listener(suspicion);
  }

  #newModel(servers: readonly number[], reader: MessageReader): GroupModel {
    return new GroupModel(servers, reader, (node) => this.#world.node(node).spec.name);
  }

  #stepOf({ id: node }: SimNode): Step {
    const { event, nowMs: atMs } = this.#world;
    if (this.#step?.event === event && this.#step.node === node) return this.#step;
    // A node that was stopped when a request arrived has not ended its step.
    if (this.#step !== undefined) this.#check(this.#step, true);
    this.#step = {
      event,
      atMs,
      node,
      isBoot: false,
      isCut: false,
      arrived: undefined,
      returned: undefined,
      sends: [],
      replies: [],
      applies: [],
      installs: [],
      commands: [],
      role: undefined,
      saved: undefined,
      snapshot: undefined,
      taken: undefined,
      shortensLog: false,
    };
    return this.#step;
  }

  #messageOf(rpc: Rpc): Message {
    let message = this.#messages.get(rpc);
    if (message === undefined) {
      message = messageOf(rpc);
      this.#messages.set(rpc, message);
    }
    return message;
  }
}

function follow({ model, premises }: Group, step: Step): void {
  for (const premise of premisesOf(model, step)) premises.add(premise);
  checkStep(model, step);
}
