import type { Property } from '../../lab-test/failure.ts';

export const oneWriterPerVersion: Property = {
  name: 'one writer per version',
  kind: 'safety',
  statement: 'a put replaces a value only if its version matches the key’s (key/value server lab)',
};

export const rightErrors: Property = {
  name: 'right errors',
  kind: 'safety',
  statement:
    'a put returns ErrVersion if the key has a different version, and ErrNoKey if the key does not exist and the put’s version is not 0 (key/value server lab)',
  hint: 'a put with version 0 does not create the key; ErrNoKey (the key is missing) and ErrVersion (the version differs) are mixed up; the clerk changes the server’s answer',
};

export const maybeAfterRetry: Property = {
  name: 'ErrMaybe after a retry',
  kind: 'safety',
  statement:
    'a clerk returns ErrVersion only if the put certainly had no effect, and otherwise ErrMaybe (key/value server lab)',
  hint: 'the clerk returns ErrVersion from a retry, although an earlier attempt may have been executed: that case is ErrMaybe',
};

export const knownOutcome: Property = {
  name: 'ErrMaybe only when in doubt',
  kind: 'safety',
  statement: 'a clerk returns ErrMaybe only if a retry was rejected with ErrVersion (key/value server lab)',
  hint: 'the clerk returns ErrMaybe although its first attempt got ErrVersion, or a retry got OK or ErrNoKey; it gives up when an RPC fails',
};
