/** The program of a sandboxed node. */

import { serveNodes } from '../harness/nodes/process/serve-nodes.ts';
import { hostingOf } from './hosts.ts';

serveNodes(hostingOf);
