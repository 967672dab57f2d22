import { FILE_CALLS, PROCESS_CALLS } from './files/file-calls.ts';
import { table } from './js-values.ts';

/** The object to which Go copies printed lines. The host takes them from there. */
export const CONSOLE = table({});

/** The function that Go calls to fill an array with random bytes. The host does the work. */
export const GET_RANDOM_VALUES = () => undefined;

/**
 * The global object of JavaScript as a Go program sees it: the few things that Go's standard library asks for. All
 * programs share the object, because nothing in it can be changed.
 */
export const JS_GLOBAL = table({
  Object: table({}),
  Array: table({}),
  Uint8Array: table({ construct: (length) => new Uint8Array(length as number) }),
  Date: table({ construct: () => table({ getTimezoneOffset: () => 0 }) }),
  crypto: table({ getRandomValues: GET_RANDOM_VALUES }),
  process: table({
    ...PROCESS_CALLS,
    pid: 1,
    ppid: 0,
    getuid: () => 0,
    geteuid: () => 0,
    getgid: () => 0,
    getegid: () => 0,
    getgroups: () => table({ length: 0 }),
  }),
  path: table({}),
  fs: FILE_CALLS,
  labsConsole: CONSOLE,
});
