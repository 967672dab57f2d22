/** Ray's distributed futures, managed by ownership (reference/systems/ray/README.md). */
import type { Outcome, Request } from 'labs/baseline';
import type { NodeRuntime, Program } from 'labs/runtime';
import type { Place, RayOptions } from './ray/future.ts';
import { Worker } from './ray/worker.ts';
import { callUntilAnswered } from './shared/call-until-answered.ts';

/** The driver has no owner that would repeat its work, so its client does. */
async function submit(runtime: NodeRuntime<{ driver: number }>, { steps }: Request<'call'>): Promise<Outcome> {
  const step = steps[0]!;
  const { program, input } = step.input as { program: string; input: unknown };
  for (;;) {
    const result = await callUntilAnswered<Place>(runtime, runtime.options.driver, 'Drive', [program, input]);
    if ('value' in result) return { status: 'done', accesses: [{ ...step, output: result.value }] };
  }
}

export const programs = {
  worker: (runtime: NodeRuntime<RayOptions>): Program => new Worker(runtime),
  client: (runtime: NodeRuntime<{ driver: number }>): Program => ({
    onRpc() {},
    onCall: (_, [request]) => submit(runtime, request as Request<'call'>),
  }),
};
