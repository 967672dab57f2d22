import { secp256k1 } from '@noble/curves/secp256k1.js';
import { expect, test } from 'vitest';
import { hashOf } from '../../../../reference/systems/bitcoin/hash.ts';
import { isSignedBy, keyPairOf, sign } from '../../../../reference/systems/bitcoin/keys.ts';

test('a signature counts only for its digest and its key, also once the key has a table', () => {
  const [key, other] = [keyPairOf('Y'), keyPairOf('Z')];
  for (let i = 0; i < 3; i++) {
    const digest = hashOf(i);
    const signature = sign(digest, key);
    const { r, s } = secp256k1.Signature.fromHex(signature);
    const mirrored = new secp256k1.Signature(r, secp256k1.Point.Fn.neg(s)).toHex();
    expect(isSignedBy(digest, signature, key.publicKey)).toBe(true);
    expect([
      isSignedBy(hashOf('another'), signature, key.publicKey),
      isSignedBy(digest, signature, other.publicKey),
      isSignedBy(digest, mirrored, key.publicKey),
      isSignedBy(digest, '00'.repeat(64), key.publicKey),
      isSignedBy(digest, signature, 'no key'),
    ]).not.toContain(true);
  }
});
