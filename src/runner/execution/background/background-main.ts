// The background process keeps workers from one `labs test` to the next. Its argument is the path of its socket.
import { known } from '../../../base/assert.ts';
import { IdleWorkers, REST_MS } from '../idle-workers.ts';
import { usualJobs } from '../usual-jobs.ts';
import { serveWorkers } from './serve-workers.ts';

void serveWorkers(
  known(process.argv[2], 'path of the socket'),
  new IdleWorkers(usualJobs(), { outlivesEdits: true }),
  REST_MS,
);
