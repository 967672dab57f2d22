import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { folderWith, stable, withEditionAsN, withoutNotes } from '../../cli/labs.ts';
import { buggyReference, votesTwice } from '../../scenario/search/buggy.ts';

describe('labs test', () => {
  it('passes the reference in 2A and exits 0', async () => {
    const { exitCode, stdout, stderr } = await labs(['test', '2A']);
    expect({ exitCode, stderr: withoutNotes(stderr) }).toEqual({ exitCode: 0, stderr: '' });
    expect(stdout).toMatch(/\n\d+ passed, 0 failed {3}/);
  });

  it('prints one JSON document, the same for the same seeds whatever the number of jobs', async () => {
    const args = ['test', '2A', '2B/basic-agree', '2B/fail-agree', '--seeds', '2', '--reporter', 'json'];
    const [first, second] = [await labs([...args, '--jobs', '3']), await labs([...args, '--jobs', '1'])];
    expect(JSON.parse(first.stdout)).toMatchObject({ version: 1, tool: 'labs', submission: 'reference/labs', seed: 1 });
    const digests = (text: string) =>
      JSON.parse(text).parts.flatMap((part: { tests: { id: string; seed: number; digest: string }[] }) =>
        part.tests.map(({ id, seed, digest }) => `${id}@${seed} ${digest}`),
      );
    expect(digests(first.stdout).length).toBeGreaterThanOrEqual(22);
    expect(digests(second.stdout)).toEqual(digests(first.stdout));
  });

  it('lists the rule, the servers and the term when the vote rule is missing, as its replay does', async () => {
    const folder = buggyReference({ ...votesTwice, to: 'return true;' });
    const options = ['--seeds', '2', '--bail', '--jobs', '1', '--reporter', 'list'];
    const run = await labs(['test', '2A', ...options, '--submission', folder]);
    expect(run.exitCode).toBe(1);
    const failure = run.stdout.slice(run.stdout.indexOf('\nerror: ') + 1, run.stdout.lastIndexOf('\n\nnext:') + 1);
    const [, replay = ''] = /replay +labs (.+)/.exec(failure) ?? [];
    expect(withEditionAsN(stable(failure, folder))).toMatchInlineSnapshot(`
      "error: server 6 voted for two candidates in term 2

      server 6 also votes for candidate 4 in term 2:
        DIR/raft/request-vote.ts:19, in onRequestVote (a guess)
        17 │ export function onRequestVote(server: Server, args: RequestVoteArgs): RequestVoteReply {
        18 │   if (args.term > server.currentTerm) becomeFollower(server, args.term);  → no
        19 │   const voteGranted =
        20 │     args.term === server.currentTerm && isVoteFree(server, args.candidateId) && isUpToDate(server, args);
        21 │   if (voteGranted) grantVote(server, args.candidateId);  → yes
        22 │   return { term: server.currentTerm, voteGranted };
        23 │ }
        on server 6 at 941 ms, after RequestVote {term: 2, candidateId: 4, lastLogIndex: 0, lastLogTerm: 0} from server 4

        expected  no vote for candidate 4: server 6 has voted for candidate 3 in term 2
        actual    server 6 granted its vote to candidate 4 too
        hint      set votedFor on every vote, including a candidate’s vote for itself; deny other candidates while it is set, and clear it only when currentTerm increases (Figure 2, RequestVote)
        fails     2A/many-elections; costs 2 points
        rule      raft.one-vote-per-term: a server votes for at most one candidate in a term, even across restarts (Raft §5.2)
        noticed   event 65, at 940.6 ms of virtual time
        replay    labs replay 2A/many-elections@1vN --submission DIR"
    `);

    const replayed = await labs(replay.split(' '));
    expect(replayed.exitCode).toBe(1);
    expect(replayed.stdout).toContain(failure.slice(0, failure.indexOf(', in ')));
    expect(replayed.stdout).toContain(failure.slice(failure.indexOf('  expected  '), failure.indexOf('  fails  ')));
  });

  it('shows what the servers print with --verbose, and changes nothing by it', async () => {
    const folder = buggyReference({
      ...votesTwice,
      to: `console.log('asked for a vote by %d', candidateId);\n  ${votesTwice.from}`,
    });
    const args = ['test', '2A', '--test', 'initial', '--jobs', '1', '--submission', folder];
    const verbose = await labs([...args, '--verbose']);
    expect(verbose.stdout).toMatch(/^ +\d+\.\d ms {2}server \d {2}asked for a vote by \d$/m);
    const digest = (text: string) => JSON.parse(text).parts[0].tests[0].digest;
    const silent = await labs([...args, '--reporter', 'json']);
    const loud = await labs([...args, '--reporter', 'json', '--verbose']);
    expect(digest(loud.stdout)).toBe(digest(silent.stdout));
    expect(loud.stderr).toContain('asked for a vote');
  });

  it.each([['2B,2a'], ['2a, 2B'], ['2']])('takes parts with commas between, or a whole lab: %s', async (parts) => {
    const { stdout } = await labs([
      'test',
      parts,
      '--test',
      '/one-',
      '--seeds',
      '1',
      '--jobs',
      '1',
      '--reporter',
      'json',
    ]);
    expect(JSON.parse(stdout).parts.map(({ id }: { id: string }) => id)).toEqual(['2A', '2B']);
  });

  it('works where the cache cannot be written, and leaves nothing behind', async () => {
    const home = folderWith({});
    const env = { XDG_CACHE_HOME: '/dev/null', TMPDIR: home };
    const { stderr, exitCode } = await labs(['test', '2A', '--test', 'initial'], { env });
    expect(withoutNotes(stderr)).toBe('');
    expect(exitCode).toBe(0);
    expect(readdirSync(home)).toEqual([]);
  });

  it('writes the report to a file as well', async () => {
    const path = join(mkdtempSync(join(tmpdir(), 'labs-test-')), 'report.json');
    const { stdout } = await labs(['test', '2A', '--test', 'initial', '--reporter', 'json', '--output', path]);
    expect(readFileSync(path, 'utf8')).toBe(stdout);
  });
});

describe('labs list', () => {
  it('says for every test what it checks, its points and its faults', async () => {
    const { tests } = JSON.parse((await labs(['list', '--json'])).stdout);
    expect(tests.length).toBeGreaterThan(10);
    for (const test of tests) {
      expect(test).toMatchObject({
        id: expect.any(String),
        title: expect.any(String),
        checks: expect.stringMatching(/.{20}/),
      });
      expect(test.points, `${test.id} has points`).toBeGreaterThan(0);
      expect(Array.isArray(test.faults)).toBe(true);
    }
  });

  it('prints text for people', async () => {
    expect(stable((await labs(['list', '2A'])).stdout)).toMatchInlineSnapshot(`
      "2A  Raft: leader election (raft/election, 13 points)
        2A/initial-election                     2  initial election
                                                   checks: a connected majority elects a leader within about five election timeouts (Raft §5.2)
        2A/re-election                          2  election after network failure
                                                   checks: a connected majority elects a leader within about five election timeouts (Raft §5.2)
                                                   faults: partitions
        2A/many-elections                       2  multiple elections
                                                   checks: a connected majority elects a leader within about five election timeouts (Raft §5.2)
                                                   faults: partitions
        2A/split-votes                          1  a split vote does not repeat forever  [stricter]
                                                   checks: a connected majority elects a leader within about five election timeouts (Raft §5.2)
                                                   faults: slow links, so that two nearly simultaneous candidates split the vote; restarts and clock speeds chosen so that election timeouts, unless drawn anew for each election, expire together; leaders disconnected
        2A/two-candidates                       1  a server votes for only one of two candidates in the same term  [stricter]
                                                   checks: a server votes for at most one candidate in a term, even across restarts (Raft §5.2)
                                                   faults: partitions; skewed clocks
        2A/stale-leader                         1  heartbeats from a stale leader do not prevent a new election  [stricter]
                                                   checks: a connected majority elects a leader within about five election timeouts (Raft §5.2)
                                                   faults: partitions; lost messages
        2A/later-term                           1  a leader or candidate steps down when an RPC reply has a higher term  [stricter]
                                                   checks: a connected majority elects a leader within about five election timeouts (Raft §5.2)
                                                   faults: partitions; skewed clocks
        2A/late-requests                        1  a RequestVote with a stale term is rejected  [stricter]
                                                   checks: a server votes for at most one candidate in a term, even across restarts (Raft §5.2)
                                                   faults: two candidates request the vote of a third server, whose clock is slow, in the same terms; the losing candidate’s RequestVote RPCs are delivered again 8 s later; a candidate’s RequestVote is delayed until the voter is in a later term
        2A/one-voter                            1  duplicate and delayed votes from one server do not add up to a majority  [stricter]
                                                   checks: a leader needs votes from a majority in its own term (Raft §5.2)
                                                   faults: partitions; delayed or duplicated messages; skewed clocks
        2A/swarm                                1  elections under random network faults  [stricter]
                                                   checks: at most one leader is elected in a term (Raft §5.2)
                                                   faults: leaders replaced; rigged elections; delayed messages; random faults
        2A/search                               0  a search for bugs with random faults and workloads  [stricter, not graded]
                                                   checks: a connected majority elects a leader within about five election timeouts (Raft §5.2)
                                                   faults: random kinds of faults, injected right after events such as an election, a write to disk or an RPC’s arrival"
    `);
  });
});

describe('labs doctor', () => {
  it('finds everything that tests need on this machine', async () => {
    const { exitCode, stdout } = await labs(['doctor', '--json']);
    const { checks } = JSON.parse(stdout);
    expect(checks.filter(({ state }: { state: string }) => state === 'bad')).toEqual([]);
    expect(checks).toContainEqual(expect.objectContaining({ name: 'sandbox' }));
    expect(exitCode).toBe(0);
  });
});
