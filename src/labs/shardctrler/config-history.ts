import { replicaAgreement } from '../../contract/shardctrler.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { configText } from './config-rules.ts';

/** All configurations that clerks were told of. Configurations with the same number must be the same. */
export class ConfigHistory {
  readonly #seen = new Map<number, { text: string; by: string; atMs: number }>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** @throws PropertyViolated when somebody was told of another configuration with this number. */
  observe(config: Config, by: string): void {
    const text = configText(config);
    const first = this.#seen.get(config.num);
    if (first === undefined) {
      this.#seen.set(config.num, { text, by, atMs: this.#now() });
    } else if (first.text !== text) {
      throw new PropertyViolated(replicaAgreement, {
        message: `there are two different configurations with number ${config.num}`,
        expected: `${first.text}, which ${first.by} was told at ${first.atMs.toFixed(1)} ms`,
        actual: `${text}, which ${by} was told`,
        subject: config.num,
      });
    }
  }
}
