import { expectSameRuns } from './replays.ts';

expectSameRuns('older-go');
