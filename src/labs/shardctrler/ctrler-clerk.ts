import { NodeError, type SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import type { Action } from '../../testkit/lab-test/actions/action.ts';
import { type Evidence, evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { namedCall, showReturned } from '../../testkit/lab-test/observations/calls.ts';
import type { AnswerLog } from '../../testkit/servers/answer-log.ts';
import { awaitAnswer } from '../../testkit/servers/await-answer.ts';
import type { CommitCheck } from '../../testkit/servers/commit-check.ts';
import { type Groups, parseConfig, withoutFormerOwners } from './config-rules.ts';
import { administration } from './contract.ts';

/** A submission's clerk of the controller, in a node of its own. */
export class CtrlerClerk {
  readonly node: SimNode;
  readonly world: World;
  readonly #commits: CommitCheck;
  readonly #answers: AnswerLog;

  constructor(world: World, node: SimNode, { commits, answers }: { commits: CommitCheck; answers: AnswerLog }) {
    this.world = world;
    this.#commits = commits;
    this.#answers = answers;
    answers.add(node);
    this.node = node;
  }

  /** Without groups it makes no difference which one a shard is at: then all of them count as being at gid 0. */
  async query(num: number): Promise<Config> {
    return withoutFormerOwners(await this.queryAsIs(num));
  }

  async queryAsIs(num: number): Promise<Config> {
    const json = await this.#call('query', num);
    const config = parseConfig(json);
    if (config === undefined) {
      throw new NodeError(this.node, `query(${num}) returned ${showReturned(json)}, not { num, shards, groups }`, '', {
        isAnswer: true,
      });
    }
    return config;
  }

  /** The answer that this clerk has just had, as evidence that the answer is wrong. */
  wrongAnswer(config: Config): Evidence[] {
    const answer = this.#answers.latestTo(this.node);
    const what: Action = { kind: 'answers-with-config', client: this.node.spec.name, num: config.num };
    return answer === undefined ? [] : [evidence('mistake', answer, what)];
  }

  async join(groups: Groups): Promise<void> {
    await this.#change('join', groups);
  }

  async leave(gids: readonly number[]): Promise<void> {
    await this.#change('leave', gids);
  }

  async move(shard: number, gid: number): Promise<void> {
    // A move of a shard that is there already need not go through the log.
    await this.#call('move', shard, gid);
  }

  async #change(method: string, ...args: unknown[]): Promise<void> {
    this.#commits.onCall(this.node);
    await this.#call(method, ...args);
  }

  async #call(method: string, ...args: unknown[]): Promise<string> {
    const sinceMs = this.world.nowMs;
    const late = (withinMs: number) =>
      new PropertyViolated(administration, {
        kind: 'call-waits',
        ...namedCall(this.node, method, args),
        sinceMs,
        nowMs: this.world.nowMs,
        withinMs,
        evidence: this.#answers.waitOf(this.node.spec.name),
      });
    const json = await awaitAnswer(this.world, this.world.call(this.node, method, args), late);
    // The clerk's process has ended.
    if (json === undefined) throw late(this.world.budget.limits.virtualMs);
    return json;
  }
}
