import { expect, test } from 'vitest';
import { packedBytes } from '../../../src/base/packed-text.ts';
import { shorten, showCommand } from '../../../src/failures/record/describe-step.ts';
import { readJson } from '../../../src/testkit/lab-test/observed-run/read-json.ts';

test('texts of a Go program are unpacked, and what a terminal would obey is named', () => {
  expect(readJson('["{~ÀNum~À:1}","Ã©~Á~Â","~»[2J"]')).toEqual(['{"Num":1}', 'é\\~', '⟨U+001B⟩[2J']);
});

test('texts of a program in TypeScript stay as they are', () => {
  const texts = ['é ~ 汉', 'a "b" ~À', '1234567890123456789'];
  expect(readJson(JSON.stringify(texts))).toEqual(texts);
});

test.each([
  ['01 0000000000000000 00000000 ffff', 'zero time'],
  ['01 0000000ed96ebf81 0bebc359 ffff', 'at 1200.000345 ms'],
])('the bytes %s of a time.Time are shown as %s', (hex, shown) => {
  const bytes = Buffer.from(hex.replaceAll(' ', ''), 'hex').toString('latin1');
  expect(readJson(`"${packedBytes(bytes)}"`)).toBe(shown);
});

test('a large id keeps its digits', () => {
  expect(shorten(readJson('{"id":1923296156397173255,"x":0.1234567890123456}'), 80)).toBe(
    '{id: 1923296156397173255, x: 0.1234567890123456}',
  );
});

test.each([
  ['{"rsm.Op":{"me":1,"id":9,"req":{"rpc.PutArgs":{"key":"k","value":"v","version":3}}}}', 'Put("k", "v", version 3)'],
  ['{"rsm.Op":{"id":9,"req":{"*shardrpc.FreezeShardArgs":{"shard":4,"num":7}}}}', 'FreezeShard(shard 4, num 7)'],
  ['{"kvraft.Op":{"opType":"Append","key":"k","value":"v","clientId":5,"seq":1}}', 'Append("k", "v")'],
  ['{"clientId":"c","seq":1,"request":{"key":"k","op":"get"}}', 'get("k")'],
  ['"command 1"', '"command 1"'],
])('the command %s is shown as %s', (json, shown) => {
  expect(showCommand(readJson(json))).toBe(shown);
});
