/** A lecturer's lab for the tests of commands: one server adds up numbers, and must not forget the sum. */

export const LAB_TS = `import assert from 'node:assert/strict';
import { defineLab } from 'labs/lab';

export const lab = defineLab({
  name: 'tally',
  title: 'A running total',
  nodes: { server: { make: 'makeServer', count: 1, methods: ['add', 'state'] } },
  rules: {
    'never-negative': { sentence: 'the total is never negative', invariant: ({ server }) => assert.ok((server[0] ?? 0) >= 0) },
    durable: { sentence: 'the total survives a crash' },
  },
  parts: { adding: { title: 'Adding', seeds: 1 }, crashes: { title: 'Crashes', seeds: 1 } },
});

lab.test('adding/two-numbers', { points: 2 }, async ({ nodes }) => {
  await nodes.server[0].add(1);
  assert.equal(await nodes.server[0].add(2), 3);
});

lab.test('crashes/restart', { points: 3, rule: 'durable' }, async (cluster) => {
  const [server] = cluster.nodes.server;
  await server.add(5);
  cluster.crash(server);
  cluster.restart(server);
  assert.equal(await server.add(1), 6);
});
`;

/** A word that only the hidden test has. */
export const SECRET = 'canary';

export const HIDDEN_TS = `import assert from 'node:assert/strict';
import { lab } from './lab.ts';

lab.test('crashes/twice', { points: 4 }, async (cluster) => {
  const [${SECRET}] = cluster.nodes.server;
  for (const total of [1, 2, 3]) {
    assert.equal(await ${SECRET}.add(1), total);
    cluster.crash(${SECRET});
    cluster.restart(${SECRET});
  }
});
`;

/** The module of a submission. @param save the statement that follows each addition. */
export function tally(save = 'env.persister.saveState(String(total));'): string {
  return `import { type NodeEnv } from 'labs/lab';

export function makeServer(env: NodeEnv) {
  let total = Number(env.persister.readState());
  return {
    add(amount: number) {
      total += amount;
      ${save}
      return total;
    },
    state: () => total,
  };
}
`;
}

export const STUB = 'export function makeServer() {\n  // Your code here.\n  return { add() {}, state: () => 0 };\n}\n';

export function labConfig(more: object = {}): string {
  return JSON.stringify({ version: 1, labs: ['lab'], ...more });
}

/** The files that students get, with the lab in the folder `lab`. */
export const PUBLIC_FILES = {
  'grading.config.json': labConfig(),
  'lab/lab.ts': LAB_TS,
  'lab/instructions.md': '# A running total\n\nAdd up what you are given.\n',
  'lab/stubs/tally.ts': STUB,
};

export const STAFF_FILES = {
  ...PUBLIC_FILES,
  'lab/hidden.ts': HIDDEN_TS,
  'lab/solution/tally.ts': tally(),
  'lab/bugs.json': '[]',
};

/** The same submission in Go. @param save the statement that follows each addition. */
export function tallyInGo(save = 's.env.Persister.Save([]byte(strconv.Itoa(s.total)))'): Record<string, string> {
  const code = `package tally

import (
	"strconv"
	"sync"

	"course/lab"
)

type Server struct {
	mu    sync.Mutex
	env   lab.Env
	total int
}

func MakeServer(env lab.Env) *Server {
	total, _ := strconv.Atoi(string(env.Persister.Read()))
	return &Server{env: env, total: total}
}

func (s *Server) Add(amount int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.total += amount
	${save}
	return s.total
}

func (s *Server) State() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.total
}
`;
  return { 'go.mod': 'module course\n\ngo 1.27\n', 'tally/tally.go': code };
}

export const LAB_FOR_BOTH = LAB_TS.replace("name: 'tally',", "name: 'tally', languages: ['typescript', 'go'],");

/** The same files, inside a folder. */
export function inFolder(folder: string, files: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));
}

/** The output of `labs selfcheck` without the students who skip the work, which own-lab-shortcuts.test.ts checks. */
export function withoutShortcuts(output: string): string {
  return output.replaceAll(/^ {2}[·!] .*\n( {6}.*\n)*/gm, '');
}
