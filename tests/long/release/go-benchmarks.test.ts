import { expectResults, WITH_GO } from './benchmarks.ts';

expectResults(WITH_GO);
