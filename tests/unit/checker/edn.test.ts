import { expect, test } from 'vitest';
import { canonicalText, parseEdn } from '../../../src/checker/files/edn.ts';
import { OuterMaps } from '../../../src/checker/files/outer-maps.ts';

const VALUES: [edn: string, canonical: string][] = [
  ['(nil true, false)', '[null,true,false]'],
  ['[1 -2 +3 4N 1.5 2.5M 1e3 22/7 ##Inf 0x1f]', '[1,-2,3,4,1.5,2.5,1000,"22/7","##Inf","0x1f"]'],
  ['[9007199254740993 9007199254740993N]', '["9007199254740993","9007199254740993"]'],
  ['[:a "a" :a/b a.b/c clojure.core// a# ]', '[":a","a",":a/b","a.b/c","clojure.core//","a#"]'],
  [String.raw`"a\"}\\ \n \u00e9 ; b"`, String.raw`"a\"}\\ \n é ; b"`],
  [String.raw`[\{ \" \; \\ \newline]`, String.raw`["\\{","\\\"","\\;","\\\\","\\newline"]`],
  [String.raw`#"[{\"]"`, String.raw`"[{\"]"`],
  ['[1 #_2 #_ #_ {:a "}"} [4] 5 #_6]', '[1,5]'],
  ['[1 ; a } comment "\n 2]', '[1,2]'],
  ['#{3 #{2 1} 1}', '#{#{1,2},1,3}'],
  ['{:b 1, [1 2] 2, 3 {}}', '{"3":{},"[1,2]":2,"b":1}'],
  ['#:a{:b 1}', '{"a/b":1}'],
  ['[#inst "2020" #a.B{:c 1} #object[java.lang.Object 0x1 "x"]]', '["2020",{"c":1},["java.lang.Object","0x1","x"]]'],
  ["[^{:a 1} [2] #'a/b]", '[[2],"#\'a/b"]'],
];

test.each(VALUES)('%s is read as %s', (edn, canonical) => {
  expect(canonicalText(parseEdn(edn))).toBe(canonical);
});

test.each(['', '[1', '[1)', '{:a}', '"a', '1 2', '#_'])('text %# is no value', (text) => {
  expect(() => parseEdn(text)).toThrow(SyntaxError);
});

test('too deep a value is refused', () => {
  expect(() => parseEdn('['.repeat(100_000))).toThrow('a value whose brackets are nested at most 500 deep');
});

test.each([1, 2, 7, 10_000])('maps are found with their lines when the text comes in pieces of %d', (size) => {
  const maps = VALUES.map(([edn]) => `{:value ${edn}}`).join('\n');
  const text = `; {\n// {\n# {\n[#_{:a 1} #_ [{:b 2} [{:c 3}]] #a.Op${maps}]`;
  const found: [string, number][] = [];
  const cutter = new OuterMaps('a map', (map, line) => found.push([canonicalText(parseEdn(map)), line]));
  for (let at = 0; at < text.length; at += size) cutter.push(text.slice(at, at + size));
  cutter.end();
  expect(found).toEqual(VALUES.map(([, canonical], at) => [`{"value":${canonical}}`, at + (at > 8 ? 5 : 4)]));
});
