import { expect, test } from 'vitest';
import { faultLines, faultsText } from '../../../src/failures/record/fault-lines.ts';

const name = (id: number) => `server ${id}`;
const told = (atMs: number, text: string, ...nodes: number[]) => ({ atMs, text, groups: [nodes] });

test('faults that do the same to one node each at the same time share a line', () => {
  const faults = [
    told(5, 'crash server 1', 1),
    told(5, 'crash server 11', 11),
    told(5, 'restart server 2', 2),
    told(5, 'crash server 3', 3),
    told(9, 'crash server 4', 4),
  ];
  expect(faultLines(faults, name).map(({ atMs, text }) => `${atMs} ${text}`)).toEqual([
    '5 crash server 1, server 11',
    '5 restart server 2',
    '5 crash server 3',
    '9 crash server 4',
  ]);
});

test('a fault that is not told by the name of its only node has a line of its own', () => {
  const texts = [
    ['drop all RPCs from server 1 to server 2', [1]],
    ['drop all RPCs from server 3 to server 2', [3]],
    ['set a latency of 5 to 9 ms, on the way from server 1, server 2', [1, 2]],
    ['make the network reliable', []],
    ['make the network reliable', []],
  ] as const;
  const faults = texts.map(([text, nodes]) => told(5, text, ...nodes));
  expect(faultLines(faults, name).map(({ text }) => text)).toEqual(texts.map(([text]) => text));
});

test('changes of links that differ only in their numbers are told once in a row', () => {
  const faults = [
    'set a latency of 5 to 9 ms, on the way from server 0 to server 1',
    'repeat all requests after 20 ms, among server 0, server 1',
    'set a latency of 1,200 ms, on the way from server 1 to server 0',
    'set a latency of 1 to 2.5 ms, among server 1, server 2',
  ].map((text) => ({ ...told(5, text, 0, 1), kind: 'link-quality' }));
  expect(faultsText({ name }, faults)).toBe(`${faults[0].text} (and 2 more like it); ${faults[1].text}`);
});
