import { beforeAll } from 'vitest';
import { installation } from '../../../installation.ts';
import type { Shard } from '../../../shard.ts';
import { expectCurrentOutput, PAGES_WITH_COMMANDS, TUTORIAL } from '../follow-pages.ts';

export function defineTests(shard: Shard): void {
  const machine = installation();
  beforeAll(machine.install);
  expectCurrentOutput(shard(PAGES_WITH_COMMANDS.filter((page) => page !== TUTORIAL)), machine);
}
