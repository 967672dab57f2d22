import type { BaselineClient, Outcome, Request } from 'labs/baseline';
import type { NodeRuntime, Program } from 'labs/runtime';
import { callUntilAnswered } from '../shared/call-until-answered.ts';
import type { SubmitArgs } from './messages.ts';

/** A user who submits programs. A program changes nothing, so it may run again when the driver has crashed. */
class SparkUser implements BaselineClient<'call'> {
  readonly #runtime: NodeRuntime<{ driver: number }>;

  constructor(runtime: NodeRuntime<{ driver: number }>) {
    this.#runtime = runtime;
  }

  async perform({ steps: [step] }: Request<'call'>): Promise<Outcome> {
    if (step === undefined) return { status: 'aborted', reason: 'a request has one step' };
    const { driver } = this.#runtime.options;
    const output = await callUntilAnswered(this.#runtime, driver, 'Submit', step.input as SubmitArgs);
    return { status: 'done', accesses: [{ ...step, output }] };
  }
}

export function sparkClient(runtime: NodeRuntime<{ driver: number }>): Program {
  const user = new SparkUser(runtime);
  return { onRpc: () => null, onCall: (_method, [request]) => user.perform(request as Request<'call'>) };
}
