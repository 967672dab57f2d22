import { EVERYDAY_TEXTS } from '../../key-value/everyday-texts.ts';
import { exactlyOnce } from '../../key-value/properties.ts';
import { background } from '../../lab-test/background.ts';
import { deafen } from '../../servers/lose-answers.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';

const CLIENTS = 6;
/** The group must trim everything before this many writes. */
const FILLERS = 40;
const FILLER_CHARS = 150;
const VALUE_CHARS = [1, 5_000] as const;

export const retryAfterRestore = defineShardKvTest({
  name: 'shardkv/retry-after-restore',
  title: 'servers restarted from a snapshot do not reapply an append whose reply was lost',
  property: exactlyOnce,
  hint: 'a shard’s duplicate table is missing from the snapshot, or is not restored after a restart',
  maxRaftState: 1000,
  isExtra: true,
  faults: ['replies to several clients lost until the group has trimmed its log and restarted'],
  minimum: { operations: FILLERS + 2 * CLIENTS, faults: { cut: 2, mute: CLIENTS, crash: 3, restart: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const group = cluster.group(100);
    const reader = cluster.newClerk();
    const clerks = Array.from({ length: CLIENTS }, () => cluster.newClerk());
    for (const [i, clerk] of clerks.entries()) await cluster.soon(clerk.put(String(i), 'x first y'));

    const nodes = clerks.map(({ node }) => node);
    const letHear = deafen(cluster, { from: nodes, to: group.servers, text: 'x once y' });
    const appends = background(Promise.all(clerks.map((clerk, i) => clerk.append(String(i), 'x once y'))));
    for (const i of clerks.keys()) {
      while (!(await cluster.soon(reader.get(String(i)))).includes('x once y')) await cluster.elapse(20);
    }
    for (const clerk of clerks) group.limit(clerk, []);
    letHear();

    for (let i = 0; i < FILLERS; i++) {
      await cluster.soon(reader.put(`9 filler ${i % 3}`, String(i).padEnd(FILLER_CHARS, '.')));
    }
    group.crashAll();
    group.restartAll();
    for (const clerk of clerks) group.limit(clerk, group.servers);
    await cluster.soon(appends);
    await cluster.readAll();
  },
  async end(cluster, ending) {
    ending.stage('keys and values with commas, quotes and newlines move to another group, which restarts');
    const clerk = cluster.newClerk();
    const nextText = ending.deck(EVERYDAY_TEXTS);
    for (const key of EVERYDAY_TEXTS) {
      await cluster.soon(clerk.put(key, nextText().padEnd(ending.draw('chars', VALUE_CHARS), '.')));
    }
    await cluster.join(101);
    await cluster.leave(100);
    for (const key of EVERYDAY_TEXTS) await cluster.soon(clerk.append(key, 'x moved y'));
    await cluster.readAll();
    cluster.group(101).restartAll();
    await cluster.readAll();
  },
});
