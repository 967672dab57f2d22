import type { Plan } from '../../plan/plan.ts';
import type { RoundTools } from '../../round/test-round.ts';
import { TestRound } from '../../round/test-round.ts';
import { explainerFor } from '../explain/explainer-for.ts';

/** A round that words its explanations and logs for the terminal. */
export function openRound(plan: Plan, tools: Pick<RoundTools, 'isolation' | 'reuse' | 'signal'>): TestRound {
  const { settings, workspace } = plan;
  return new TestRound(plan, {
    ...tools,
    explainerFor,
    async printLog(result, log, explainer) {
      const { printRunLog } = await import('../log/print-run-log.ts');
      // The log must not end up in a report for programs.
      const stream = settings.style === undefined ? process.stderr : process.stdout;
      await printRunLog(result, { ...log, stream, hasMarks: workspace.config.hints !== 'off' }, explainer);
    },
  });
}
