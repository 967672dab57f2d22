import type { RandomStream } from '../../../base/random.ts';
import type { Workload } from '../workload.ts';

const PROJECTS = 9;
/** Share of the requests for a project of somebody else. */
const SHARED = 0.2;
const NAMES = ['a', 'b', 'c', 'd'];

/** Colleagues who create, rename, remove and list files, mostly in projects of their own (lecture 12). */
export const projects: Workload = {
  id: 'projects',
  title: `clients create, rename, remove and list files in ${PROJECTS} projects, mostly their own`,
  steps: ['call file-system'],
  usualRequests: 1_000,
  setUp: Array.from({ length: PROJECTS }, (_, i) => ['', '/src', '/doc'].map((below) => `/project-${i}${below}`))
    .flat()
    .map((path) => ({
      id: `mkdir ${path}`,
      steps: [{ op: 'call', object: 'file-system', input: { op: 'mkdir', path } }],
    })),
  next({ client, random }) {
    const project = `/project-${random.chance(SHARED) ? random.int(0, PROJECTS - 1) : client % PROJECTS}`;
    return [{ op: 'call', object: 'file-system', input: systemCall(project, random) }];
  },
};

function systemCall(project: string, random: RandomStream) {
  const directory = () => project + random.pick(['/src', '/doc']);
  const file = () => `${directory()}/${random.pick(NAMES)}`;
  const op = random.pick(['create', 'create', 'remove', 'rename', 'list'] as const);
  if (op === 'list') return { op, path: directory() };
  return op === 'rename' ? { op, path: file(), to: file() } : { op, path: file() };
}
