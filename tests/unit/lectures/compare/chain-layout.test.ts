import { expect, test } from 'vitest';
import type { TreeBlock } from '../../../../src/lectures/compare/block-tree.ts';
import { layOutChain } from '../../../../src/lectures/compare/chain-layout.ts';

const FIRST: TreeBlock = { hash: 'first', parent: '', height: 0, payments: [] };

function branch(name: string, length: number, payment: string): TreeBlock[] {
  return Array.from({ length }, (_, i) => ({
    hash: `${name}${i + 1}`,
    parent: i === 0 ? FIRST.hash : `${name}${i}`,
    height: i + 1,
    payments: i === 0 ? [payment] : [],
  }));
}

test('a long chain is shortened, and a fork that nobody follows stands below it', () => {
  const blocks = [FIRST, ...branch('short', 7, 'Y→Z'), ...branch('long', 30, 'Y→Y')];
  const cells = layOutChain({ blocks, tips: [{ name: 'peers', hash: 'long30' }] }, 12);
  const row = (row: number) => cells.filter((cell) => cell.row === row);
  expect(row(0).map(({ text }) => text)).toEqual(['0', '1', '+5', '7', '+22', '30']);
  expect(row(1).map(({ text }) => text)).toEqual(['1', '+5', '7']);
  expect(row(1)[0]).toMatchObject({ payments: ['Y→Z'], parent: cells[0] });
  expect(cells.filter(({ isAbandoned }) => isAbandoned)).toEqual(row(1));
});
