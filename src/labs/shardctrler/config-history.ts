import { replicaAgreement } from '../../contract/shardctrler.ts';
import type { Config } from '../../sdk/shardctrler.ts';
import { PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { answerOf } from '../../testkit/lab-test/observations/config-values.ts';
import { configText } from './config-rules.ts';

/** All configurations that clerks were told of. Configurations with the same number must be the same. */
export class ConfigHistory {
  readonly #seen = new Map<number, { config: Config; to: string; atMs: number }>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** @throws PropertyViolated when somebody was told of another configuration with this number. */
  observe(config: Config, to: string): void {
    const second = { config, to, atMs: this.#now() };
    const first = this.#seen.get(config.num);
    if (first === undefined) {
      this.#seen.set(config.num, second);
    } else if (configText(first.config) !== configText(config)) {
      throw new PropertyViolated(replicaAgreement, {
        kind: 'two-configs',
        first: { ...first, config: answerOf(first.config) },
        second: { ...second, config: answerOf(config) },
        subject: config.num,
      });
    }
  }
}
