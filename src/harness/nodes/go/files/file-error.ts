type Code =
  | 'EPERM'
  | 'ENOENT'
  | 'EIO'
  | 'EBADF'
  | 'EACCES'
  | 'EBUSY'
  | 'EEXIST'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'EINVAL'
  | 'EMFILE'
  | 'EFBIG'
  | 'ENOSPC'
  | 'ESPIPE'
  | 'ENAMETOOLONG'
  | 'ENOTEMPTY'
  | 'ELOOP';

/** A system call on files has failed, as it would on Linux. */
export class FileError extends Error {
  override name = 'FileError';
  readonly code: Code;

  constructor(code: Code) {
    super(code);
    this.code = code;
  }
}

/** The result of a system call, or the error with which it has failed. */
export function attempt<Result>(call: () => Result): Result | FileError {
  try {
    return call();
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}
