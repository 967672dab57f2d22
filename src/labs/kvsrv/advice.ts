/** What a hint says about each rule that the lemmas of the clerk and the lock can show to be broken. */
export const KVSRV_ADVICE = {
  'kvsrv.maybe-after-retry':
    'whenever a clerk has to send a request again, the earlier one may have been executed: if a retry gets ErrVersion, return ErrMaybe',
  'lock.mutual-exclusion/maybe':
    'after ErrMaybe, read the key again: you hold the lock if and only if the value is your own unique id',
  'lock.mutual-exclusion/refused': 'a put that is refused has not taken the lock: check its result, and try again',
  'lock.free-lock-is-taken/release':
    'after ErrMaybe, read the key again: you have released the lock if and only if the value is no longer your own id',
  'lock.mutual-exclusion/mark': 'each client identifies itself in the lock’s value by its own random id',
  'lock.mutual-exclusion/free': 'acquire a lock with the version at which you saw it free',
  'lock.free-lock-is-taken/name': 'locks with different names have different keys',
} as const;
