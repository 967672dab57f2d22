import { expect, test } from 'vitest';
import { keyPairOf } from '../../../../reference/systems/bitcoin/keys.ts';
import { personOf } from '../../../../reference/systems/ethereum/address.ts';
import { contentRootOf, type EthereumBlock } from '../../../../reference/systems/ethereum/block.ts';
import { EthereumChain } from '../../../../reference/systems/ethereum/chain.ts';
import { deploymentOf } from '../../../../reference/systems/ethereum/contracts.ts';
import { signedBy } from '../../../../reference/systems/ethereum/transaction.ts';
import { LabsError } from '../../../../src/base/errors.ts';
import { bundleSystem } from '../../../../src/lectures/compare/bundle-system.ts';
import { blocks, Person, peopleWith, type View, viewOf, WEALTH } from '../../../../src/lectures/ethereum/people.ts';
import { onStage, type Stage } from '../../../../src/lectures/stage.ts';

const REWARD = 2_000;

function viewsOf(stage: Stage): Promise<View[]> {
  return Promise.all(stage.system.servers.map((node) => viewOf(stage, node)));
}

test.each([1, 2])(
  'after a partition and a crash, all nodes have the same state, and no money is lost or made (seed %i)',
  async (seed) => {
    const views = await onStage(
      peopleWith({ peers: 3 }),
      async (stage) => {
        const [y, z, q] = [new Person(stage, 'Y'), new Person(stage, 'Z'), new Person(stage, 'Q')];
        const token = await y.deploys('Token', [1_000]);
        const [toY, toZ] = [await y.address(), await z.address()];
        const waits = { gasLimit: 100_000 };
        stage.partition([stage.node('peer 0'), stage.node('Y')]);
        const transfers = [
          y.calls(token, 'transfer', [toZ, 10], waits),
          z.calls(token, 'transfer', [toY, 1], waits),
          q.pays(z, 500, { gasLimit: 21_000, gasPrice: 3 }),
        ];
        await blocks(stage, 4);
        stage.crash(stage.node('peer 2'));
        stage.connectAll();
        await blocks(stage, 2);
        stage.restart(stage.node('peer 2'));
        await Promise.all(transfers);
        let all = await viewsOf(stage);
        while (new Set(all.map(({ tip }) => tip)).size > 1) {
          await blocks(stage, 0.1);
          all = await viewsOf(stage);
        }
        return all;
      },
      { seed },
    );
    const [{ height, stateRoot } = { height: 0, stateRoot: '' }] = views;
    expect(height).toBeGreaterThan(4);
    expect(views.map((view) => view.stateRoot)).toEqual([stateRoot, stateRoot, stateRoot]);
    expect(views.map(({ total }) => total)).toEqual(Array(3).fill(3 * WEALTH + height * REWARD));
  },
);

test('a node runs the transactions of a block, and refuses another state than the one to which they lead', async () => {
  const rules = { blockIntervalMs: 13_000, retargetBlocks: 2_016, firstTarget: 'f'.repeat(64), maxBlockGas: 10 ** 7 };
  const balances = [[personOf('Y'), 10 ** 9]] as const;
  const chain = new EthereumChain({ ...rules, reward: REWARD, balances });
  const deployment = {
    nonce: 0,
    to: null,
    value: 0,
    data: deploymentOf('Billboard', []),
    gasLimit: 10 ** 6,
    gasPrice: 1,
  };
  await chain.mempool.add(signedBy(keyPairOf('Y'), deployment));
  const { header, ...content } = await chain.template(personOf('miner'), 1_000);
  const blockOf = (changes: Partial<EthereumBlock>): EthereumBlock => {
    const changed = { ...content, ...changes };
    return { ...changed, header: { ...header, root: contentRootOf(changed), nonce: '' } };
  };
  await expect(chain.add(blockOf({ transactions: [] }), 1_000)).rejects.toThrow(
    'the transactions lead to another state',
  );
  await expect(chain.add(blockOf({ miner: personOf('Q') }), 1_000)).rejects.toThrow('lead to another state');
  expect(await chain.add(blockOf({}), 1_000)).toHaveLength(1);
  expect(chain.tip.height).toBe(1);
});

test('where the EVM is not installed, one sentence says so, and what to do', async () => {
  const without = { file: 'ethereum/world-state.ts', find: "from '@ethereumjs/evm'", replace: "from 'absent-evm'" };
  const error = await bundleSystem('ethereum', [without]).catch((reason: LabsError) => reason);
  expect(error).toBeInstanceOf(LabsError);
  expect(`${(error as LabsError).message}\n${(error as LabsError).hint}`).toMatchInlineSnapshot(`
    "ethereum runs on the package absent-evm, which is not installed
    npm install --include=optional, in the folder of labs, installs it"
  `);
});
