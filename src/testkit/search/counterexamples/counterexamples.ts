import { known } from '../../../base/assert.ts';
import type { RandomStream } from '../../../base/random.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { World } from '../../../harness/world.ts';
import { isBehind, type Suspicion, tipOf } from '../../raft/step-rules/group-model.ts';
import type { Premise } from '../../raft/step-rules/premises.ts';
import { type RuleWatch, ruleWatchOf } from '../../raft/step-rules/rule-watch.ts';
import type { ServerGroup } from '../../servers/server-group.ts';
import { aimOf } from './aim-of.ts';
import { premisesAgainst, SCHEDULES } from './schedules.ts';
import { type Cast, castOf, type MoveOptions, TwoQuorums } from './two-quorums.ts';

export interface CounterexampleOptions extends Pick<MoveOptions, 'skewsClocks' | 'isPatient'> {
  /** The Raft groups that are in service at present. */
  groups(): readonly ServerGroup[];
  /** The premises at which the part's search aims. */
  premises: readonly Premise[];
  crashes: boolean;
}

/** After a violation, so many rounds try to bring it about again. */
const REPETITIONS = 2;
/** A run follows up so many broken rules, one after the other, so that a harmless one hides no other. */
const RULES_MAX = 2;
/** In a run with an aim, the share of the later rounds that have one, too. */
const FURTHER_SHARE = 0.5;
/** A group elects a leader in this time, and that one brings its followers up to date. */
const RECOVERY = { electionMs: 2_000, replicationMs: 400 };

/**
 * Plays the schedules of `schedules.ts` in a run of the search: to reach a premise, and to turn a violation into harm. The
 * violation may do none where it has happened, as when a follower drops an entry that all the others have. Then its schedule
 * repeats it with a bare majority.
 */
export class Counterexamples {
  readonly #world: World;
  readonly #options: CounterexampleOptions;
  readonly #random: RandomStream;
  readonly #rules: RuleWatch;
  /** The aims of the next rounds. */
  readonly #aims: Premise[] = [];
  readonly #furtherAims: Premise[];
  /** The sure suspicion that is followed up. */
  #violation: Suspicion | undefined;
  readonly #followed = new Set<string>();
  #isFresh = false;

  constructor(world: World, options: CounterexampleOptions) {
    this.#world = world;
    this.#options = options;
    this.#random = world.stream('counterexamples');
    this.#rules = known(ruleWatchOf(world), 'watch of a search');
    const aim = aimOf(world.scheduler.seed, options.premises);
    if (aim !== undefined) this.#aims.push(aim);
    this.#furtherAims = aim === undefined ? [] : this.#random.shuffle(options.premises.filter((each) => each !== aim));
    this.#rules.listeners.push((suspicion) => {
      const isBusy = this.#violation !== undefined && (this.#isFresh || this.hasAim);
      if (!suspicion.isSure || isBusy || this.#followed.has(suspicion.rule) || this.#followed.size === RULES_MAX)
        return;
      this.#followed.add(suspicion.rule);
      this.#violation = suspicion;
      this.#isFresh = true;
      const premises = this.#random.shuffle(this.#against(suspicion));
      this.#aims.unshift(...[...premises, ...premises].slice(0, REPETITIONS));
    });
  }

  /** True if a rule has been broken, and {@link finish} has not gone on from there. */
  get isViolated(): boolean {
    return this.#isFresh;
  }

  /** True if the run should have another round. */
  get hasAim(): boolean {
    return this.#aims.length > 0;
  }

  /** Plays a whole schedule on a group without faults, if this round has an aim. @returns whether it has. */
  async playRound(write: MoveOptions['write']): Promise<boolean> {
    const random = this.#random;
    const suspect = this.#violation && this.#world.node(this.#violation.node);
    const groups = this.#options.groups().filter(({ servers }) => servers.length >= 3);
    const group = groups.find(({ servers }) => suspect && servers.includes(suspect)) ?? groups[0];
    const fits = (premise: Premise) => SCHEDULES[premise].sizes?.includes(group?.servers.length ?? 0) ?? true;
    const aim = this.#aims.shift() ?? (random.chance(FURTHER_SHARE) ? this.#takeFurther(fits) : undefined);
    if (aim === undefined || group === undefined) return false;
    this.#isFresh = false;
    const leader = await this.#recover(group, write);
    const { suspect: role, setUp, finish } = SCHEDULES[aim];
    const order = random.shuffle(group.servers).sort((a, b) => Number(b === leader) - Number(a === leader));
    const chosen = order.find((each) => each === suspect) ?? known(order.at(role === 'left' ? 0 : -1), 'server');
    const cast = castOf(chosen, role, order.toSpliced(order.indexOf(chosen), 1));
    await this.#quorums(group, cast, write).play(['elect left all', ...setUp, ...finish]);
    if (this.#violation && this.#against(this.#violation).includes(aim)) this.#countAttempt();
    return true;
  }

  /** Goes on from a rule that has just been broken, with the servers and the entry concerned. */
  async finish(write: MoveOptions['write']): Promise<void> {
    const violation = known(this.#violation, 'violation');
    const suspect = this.#world.node(violation.node);
    const group = this.#options.groups().find(({ servers }) => servers.includes(suspect));
    const [premise] = this.#against(violation);
    this.#isFresh = false;
    if (group === undefined || group.servers.length < 3 || premise === undefined) return;
    const { suspect: role, finish } = SCHEDULES[premise];
    const cast = castOf(suspect, role, this.#byStake(group.others(suspect), violation));
    await this.#quorums(group, cast, write).play(finish);
    this.#countAttempt();
  }

  /** The run's note is about its first broken rule. */
  #countAttempt(): void {
    if (this.#followed.size === 1) this.#rules.attempts++;
  }

  /** The schedules against a violation that use only faults which the part allows. */
  #against({ rule, indices }: Suspicion): Premise[] {
    const mayCrash = (premise: Premise) =>
      [...SCHEDULES[premise].setUp, ...SCHEDULES[premise].finish].includes('restart pivot');
    return premisesAgainst(rule, indices !== undefined).filter(
      (premise) => this.#options.crashes || !mayCrash(premise),
    );
  }

  #takeFurther(fits: (premise: Premise) => boolean): Premise | undefined {
    const place = this.#furtherAims.findIndex(fits);
    return place === -1 ? undefined : this.#furtherAims.splice(place, 1)[0];
  }

  /** Servers with later logs first. The rivals in the election at stake come to head the two sides. */
  #byStake(servers: readonly SimNode[], { node, term, electing }: Suspicion): SimNode[] {
    const model = known(
      this.#rules.models.find((each) => each.servers.has(node)),
      'model of a suspect',
    );
    const candidacyOf = ({ id }: SimNode) => model.server(id).candidacies.get(electing ?? term ?? 0);
    const endOf = (server: SimNode) => {
      const call = candidacyOf(server)?.call;
      return call === undefined ? model.server(server.id).last : tipOf(call);
    };
    const order = servers.toSorted(
      (a, b) => Number(isBehind(endOf(a), endOf(b))) - Number(isBehind(endOf(b), endOf(a))),
    );
    const rivals = order.filter(candidacyOf);
    const [last] = rivals.splice(-1);
    const rest = [...rivals, ...order.filter((server) => !candidacyOf(server))];
    return last === undefined ? rest : rest.toSpliced(Math.floor(servers.length / 2), 0, last);
  }

  /** Waits for a leader whose log every server has. */
  async #recover(group: ServerGroup, write: MoveOptions['write']): Promise<SimNode | undefined> {
    const { watch, log, servers } = group;
    const isSettled = () =>
      servers.every((server) => group.shownLeader && watch.termOf(server) === watch.termOf(group.shownLeader));
    await watch.until(isSettled, RECOVERY.electionMs);
    if (group.shownLeader === undefined || write === undefined) return group.shownLeader;
    const index = log.lastIndex + 1;
    write(group.shownLeader, 1);
    await watch.until(() => servers.every((server) => log.mayHaveApplied(server, index)), RECOVERY.replicationMs);
    return group.shownLeader;
  }

  #quorums(group: ServerGroup, cast: Cast, write: MoveOptions['write']): TwoQuorums {
    return new TwoQuorums(group, cast, { ...this.#options, random: this.#random, write });
  }
}
