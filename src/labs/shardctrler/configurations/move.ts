import { SHARDS } from '../../../sdk/shardctrler.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { testBasicUpTo } from '../originals/test-basic.ts';
import { exactPlacement } from '../properties.ts';

const FIRST = 503;
const SECOND = 504;

export const move = defineShardCtrlerTest({
  name: 'shardctrler/move',
  title: 'Move (TestBasic): a moved shard is assigned to the requested group',
  property: exactPlacement,
  minimum: { configs: 2 + SHARDS / 2 },
  original: () => testBasicUpTo('moves'),
  async run({ admin }) {
    await admin.join({ [FIRST]: ['3a', '3b', '3c'] });
    await admin.join({ [SECOND]: ['4a', '4b', '4c'] });

    // The controller chooses which group has which half of the shards. Swapping the halves moves every shard.
    const before = admin.latest.shards;
    for (const [shard, gid] of before.entries()) await admin.move(shard, gid === FIRST ? SECOND : FIRST);

    await admin.leave(FIRST);
    await admin.leave(SECOND);
  },
});
