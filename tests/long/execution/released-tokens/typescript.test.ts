import { expectSameRuns } from './replays.ts';

expectSameRuns('typescript');
