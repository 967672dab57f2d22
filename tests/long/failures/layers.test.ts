import { expect, test } from 'vitest';
import { labs } from '../../cli/in-process.ts';
import { type Bug, buggyReference, forgetsSessions, readsLocally } from '../../scenario/search/buggy.ts';

const votesForAnybody = {
  file: 'raft/request-vote.ts',
  from: 'if (lastLogTerm !== server.log.lastTerm) return lastLogTerm > server.log.lastTerm;',
  to: 'if (lastLogTerm >= 0) return true;',
};

const layerOf = (text: string) => /^ {2}layer +(.*)$/m.exec(text)?.[1];

test('a failure of a service says whether its Raft is to blame', async () => {
  const args = [
    'test',
    '3A',
    '--test',
    'persist-partition',
    '--seeds',
    '1',
    '--submission',
    buggyReference(votesForAnybody),
  ];
  const onOwnRaft = await labs(args);
  // The lost write that the course's tester sees is listed, but the wrong vote behind it is the error in full.
  expect(onOwnRaft.stdout).toMatch(
    /error: .* votes for .*, in isUpToDate.*labs also found:.*error: an acknowledged write is missing/s,
  );
  expect(layerOf(onOwnRaft.stdout)).toBe(
    'the same runs pass with the reference Raft, and fail with the reference service on top of your Raft: look at your Raft first',
  );
  expect((await labs([...args, '--with', 'raft=reference'])).exitCode).toBe(0);
  const onReferenceService = await labs([...args, '--with', 'kv=reference']);
  expect(onReferenceService.exitCode).toBe(1);
  expect(layerOf(onReferenceService.stdout)).toBeUndefined();
});

test('… or the service', async () => {
  const submission = buggyReference(forgetsSessions, readsLocally);
  const { stdout } = await labs(['test', '3A', '--test', 'stale-read', '--seeds', '1', '--submission', submission]);
  expect(layerOf(stdout)).toBe(
    'the same runs fail with the reference Raft, too, and pass with the reference service: your Raft is not to blame',
  );
});

test('… and nothing when the service cannot run on another Raft', async () => {
  const ownMethod: Bug[] = [
    { file: 'raft.ts', from: '    kill: ()', to: '    isReady: () => true,\n    kill: ()' },
    readsLocally,
    {
      file: 'kvraft/server.ts',
      from: '  async function execute(command: Read | Write): Promise<KVReply> {',
      to: `  async function execute(command: Read | Write): Promise<KVReply> {
    (replica.raft as unknown as { isReady(): boolean }).isReady();`,
    },
  ];
  const { stdout } = await labs([
    'test',
    '3A',
    '--test',
    'stale-read',
    '--seeds',
    '1',
    '--submission',
    buggyReference(...ownMethod),
  ]);
  expect(stdout).toContain('a get returned a stale value');
  expect(layerOf(stdout)).toBeUndefined();
});
