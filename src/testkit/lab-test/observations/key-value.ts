// What the clients of a key/value service are told.

export const KEY_VALUE = {};
