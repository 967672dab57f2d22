import { enableCompileCache, flushCompileCache } from 'node:module';
import { join } from 'node:path';
import { afterAll } from 'vitest';

// Without it, every process of Vitest would strip the types of the whole source again.
enableCompileCache(join(import.meta.dirname, '..', 'dist', 'test-bytecode'));
// Vitest kills its processes, and Node writes the cache only when it exits.
afterAll(() => flushCompileCache());
