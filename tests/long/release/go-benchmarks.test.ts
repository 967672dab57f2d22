import { defineTests, WITH_GO } from './benchmarks.ts';

defineTests(WITH_GO);
