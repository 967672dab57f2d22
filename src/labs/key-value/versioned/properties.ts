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
  hint: 'a put with version 0 creates the key; otherwise return ErrNoKey for a missing key, and ErrVersion for a version mismatch',
};

export const maybeAfterRetry: Property = {
  name: 'ErrMaybe after a retry',
  kind: 'safety',
  statement:
    'a clerk returns ErrVersion only if the put certainly had no effect, and otherwise ErrMaybe (key/value server lab)',
  hint: 'if an earlier attempt got no reply, it may be the cause of the ErrVersion: return ErrMaybe then, and ErrVersion only if the first attempt got it',
};

export const knownOutcome: Property = {
  name: 'ErrMaybe only when in doubt',
  kind: 'safety',
  statement: 'a clerk returns ErrMaybe only if a retry was rejected with ErrVersion (key/value server lab)',
  hint: 'retry until there is a reply; return OK for OK, even on a retry, and ErrVersion if the first attempt got it',
};
