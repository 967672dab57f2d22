import { afterAll, beforeAll } from 'vitest';

/** In a file that calls this, commands skip the `_test.go` files of `reference/go`, which would cost another build. */
export function testOnlyPorts(): void {
  beforeAll(() => {
    process.env.LABS_NO_ORIGINALS = '1';
  });
  afterAll(() => {
    delete process.env.LABS_NO_ORIGINALS;
  });
}
