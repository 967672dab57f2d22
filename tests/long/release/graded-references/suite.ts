// The sandbox and grading's limits change no run of a reference.

import { test } from 'vitest';
import { hasGo } from '../../../go/has-go.ts';
import { testOnlyPorts } from '../../../go/only-ports.ts';
import { REFERENCES } from '../../../references.ts';
import type { Shard } from '../../../shard.ts';
import { expectFullMarks } from '../../class/one-student.ts';

export function defineTests(shard: Shard): void {
  testOnlyPorts();
  for (const reference of shard(REFERENCES)) {
    const { name, year, names } = reference;
    test.skipIf(name === 'go' && !hasGo())(
      `labs grade gives the reference ${name} full marks in ${year}: ${names}`,
      () => expectFullMarks(reference),
    );
  }
}
