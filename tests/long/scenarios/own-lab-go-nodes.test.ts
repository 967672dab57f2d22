import { describe, expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith, reportedRuns } from '../../cli/labs.ts';
import { hasGo } from '../../go/has-go.ts';
import { labConfig } from '../../tiny-lab.ts';

/** Each test tells node 0 how to pass its token to node 1, and then waits. */
const TESTS = {
  locked: "await pass('locked');",
  copied: "await pass('copied');",
  'cut-off': "cluster.partition([other]); await pass('locked');",
  'copied-when-cut-off': "cluster.partition([other]); await pass('copied');",
  'peer-down': "cluster.crash(other); await pass('locked');",
  'never-unlocked': "await pass('never unlocked');",
  'always-locked': "await pass('always locked'); await cluster.sleep(30); await other.pass('always locked');",
  'copied-under-locks': "await pass('always locked'); await cluster.sleep(30); await other.pass('grabbed');",
  'never-unlocked-peer-down': "cluster.crash(other); await pass('never unlocked');",
  filtered: `const seen = [];
    cluster.drop({ kind: 'request', where: ({ method, body }) => seen.push([method, body]) < 0 });
    await pass('locked');
    await cluster.sleep(100);
    assert.equal(JSON.stringify(seen[0]), '["Take",{"ownerID":0,"hops":{"é":1}}]');`,
};

const LAB = `import assert from 'node:assert/strict';
import { defineLab } from 'labs/lab';

const lab = defineLab({
  name: 'token',
  title: 'A token',
  languages: ['go'],
  nodes: { node: { make: 'makeNode', count: 2, methods: ['pass', 'state'] } },
  rules: { single: { sentence: 'one node has it', invariant: ({ node }) => assert.ok(!(node[0] && node[1])) } },
  parts: { ring: { title: 'Ring', seeds: 1 } },
});
${Object.entries(TESTS)
  .map(
    ([name, body]) => `lab.test('ring/${name}', async (cluster) => {
  const [{ pass }, other] = cluster.nodes.node;
  ${body}
  await cluster.sleep(5000);
});`,
  )
  .join('\n')}`;

const LAB_WITH_MODEL = `import { defineLab } from 'labs/lab';

const lab = defineLab({
  name: 'token',
  title: 'A token',
  languages: ['go'],
  nodes: { node: { make: 'makeNode', count: 1 } },
  clerk: { make: 'makeNode', methods: ['letter'] },
  model: { initial: 'é', steps: { letter: (state) => ({ state, result: state }) }, draw: () => ['letter'] },
  parts: { ring: { title: 'Ring', seeds: 1 } },
});
lab.test('ring/letter', async (cluster) => {
  await cluster.clerk().letter();
});`;

const CODE = `package token

import (
	"sync"
	"time"

	"course/lab"
)

type Token struct {
	OwnerID int
	Hops    map[string]int
}

type Node struct {
	mu    sync.Mutex
	env   lab.Env
	hasIt bool
}

func MakeNode(env lab.Env) *Node { return &Node{env: env, hasIt: env.Me == 0} }

func (n *Node) State() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.hasIt
}

func (n *Node) Take(_, _ *Token) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.hasIt = true
}

func (n *Node) Pass(how string) { go n.pass(how) }

func (n *Node) pass(how string) {
	for how == "always locked" || how == "grabbed" {
		n.mu.Lock()
		n.hasIt = n.hasIt || how == "grabbed"
		time.Sleep(100 * time.Millisecond)
		n.mu.Unlock()
	}
	n.mu.Lock()
	for !n.env.Peers["node"][1].Call("Node.Take", &Token{Hops: map[string]int{"é": 1}}, &Token{}) {
	}
	for how == "never unlocked" {
		time.Sleep(time.Second)
	}
	n.hasIt = how == "copied"
	n.mu.Unlock()
}
`;

const CHANGING = `package token

import "course/lab"

type letter struct{ code byte }

func (l letter) MarshalText() ([]byte, error) { return []byte{'a' + l.code}, nil }

type View struct {
	Map     map[string][]int
	Pointer *int
	Slice   []string
	Any     any
}

type Node struct {
	view View
	code byte
}

func MakeNode(lab.Env) *Node {
	return &Node{view: View{map[string][]int{"a": {1}, "b": {2}}, new(1), []string{"ab", "c"}, 1}}
}

func (n *Node) State() View { return n.view }

func (n *Node) Pass(part string) {
	switch part {
	case "map":
		n.view.Map["b"][0]++
	case "pointer":
		*n.view.Pointer++
	case "slice":
		n.view.Slice = []string{"a", "bc"}
	case "type":
		n.view.Any = true
	case "letter":
		n.code++
		n.view.Any = letter{n.code}
	}
}
`;

describe.skipIf(!hasGo())('nodes in Go', () => {
  const cwd = folderWith({
    'grading.config.json': labConfig(),
    'lab/lab.ts': LAB,
    'go.mod': 'module course\n\ngo 1.27\n',
    'token/token.go': CODE,
  });

  test.for([
    ['may hold a lock across a call', 'locked', 'passed'],
    ['may wait with a lock for a peer that is cut off', 'cut-off', 'passed'],
    ['may wait with a lock for a peer that is down', 'peer-down', 'passed'],
    ['break an invariant when they free their lock', 'copied', 'failed', 'token.single'],
    ['break it even if they hold the lock until the test ends', 'copied-when-cut-off', 'failed', 'token.single'],
    ['fail if they never free it', 'never-unlocked', 'failed', 'token.every-call-returns'],
    [
      'fail if they never free it while a peer is down',
      'never-unlocked-peer-down',
      'failed',
      'token.every-call-returns',
    ],
    ['may keep an invariant although one of them always has its lock', 'always-locked', 'passed'],
    ['break it although one of them always has its lock', 'copied-under-locks', 'failed', 'token.single'],
    ['send bodies that filters can read', 'filtered', 'passed'],
  ])('%s', async ([, name, status, rule]) => {
    const runs = reportedRuns(await labs(['test', `ring/${name}`, '--reporter', 'json'], { cwd }));
    expect(runs, runs[0]?.failure?.message).toMatchObject([{ status, ...(rule && { failure: { rule } }) }]);
  });

  test.for([
    ['é', 'passed'],
    ['è', 'failed'],
  ])('return %s where the model has é, and have %s', async ([letter, status]) => {
    const cwd = folderWith({
      'grading.config.json': labConfig(),
      'lab/lab.ts': LAB_WITH_MODEL,
      'go.mod': 'module course\n\ngo 1.27\n',
      'token/token.go': `${CODE}\nfunc (n *Node) Letter() string { return "${letter}" }\n`,
    });
    const runs = reportedRuns(await labs(['test', 'ring/letter', '--reporter', 'json'], { cwd }));
    expect(runs, runs[0]?.failure?.message).toMatchObject([{ status }]);
  });

  test('show a change in any part of their state', async () => {
    const cwd = folderWith({
      'grading.config.json': labConfig(),
      'lab/lab.ts': `${LAB}
        lab.test('ring/changes', async (cluster) => {
          const [node] = cluster.nodes.node;
          for (const part of ['map', 'pointer', 'slice', 'type', 'nothing', 'letter', 'letter']) {
            await cluster.sleep(1);
            const changed = cluster.nextChange(node, 10);
            await node.pass(part);
            assert.equal((await changed) === node, part !== 'nothing', part);
          }
        });`.replace(/invariant: .*\)\) \}/, '}'),
      'go.mod': 'module course\n\ngo 1.27\n',
      'token/token.go': CHANGING,
    });
    const runs = reportedRuns(await labs(['test', 'ring/changes', '--reporter', 'json'], { cwd }));
    expect(runs, runs[0]?.failure?.message).toMatchObject([{ status: 'passed' }]);
  });

  test.for(['vm', 'process'])('may use another module of the submission, with the host %s', async (host) => {
    const cwd = folderWith({
      'grading.config.json': labConfig(),
      'lab/lab.ts': LAB,
      'go.mod': 'module course\n\ngo 1.27\n\nrequire mine v0.0.0\n\nreplace mine => ./mine\n',
      'mine/go.mod': 'module mine\n\ngo 1.27\n',
      'mine/mine.go': 'package mine\n',
      'token/token.go': CODE.replace('"course/lab"', '$&\n\t_ "mine"'),
    });
    const runs = reportedRuns(await labs(['test', 'ring/locked', '--host', host, '--reporter', 'json'], { cwd }));
    expect(runs, runs[0]?.failure?.message).toMatchObject([{ status: 'passed' }]);
  });
});
