import { afterAll } from 'vitest';
import { closeSharedWorkers } from './shared-workers.ts';

// No file depends on the state in which another one has left a worker.
afterAll(closeSharedWorkers);
