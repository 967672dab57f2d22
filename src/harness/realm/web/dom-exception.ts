/** The names that have a number, from 1 on, without "Error". */
const NUMBERED =
  'IndexSize DOMStringSize HierarchyRequest WrongDocument InvalidCharacter NoDataAllowed NoModificationAllowed NotFound ' +
  'NotSupported InUseAttribute InvalidState Syntax InvalidModification Namespace InvalidAccess Validation TypeMismatch ' +
  'Security Network Abort URLMismatch QuotaExceeded Timeout InvalidNodeType DataClone';

/** The error of the web platform. Programs tell its kinds apart by `name`. */
export class DOMException extends Error {
  constructor(message = '', options: string | { name?: string; cause?: unknown } = 'Error') {
    const { name = 'Error', ...rest } = typeof options === 'string' ? { name: options } : options;
    super(message, rest);
    Object.defineProperty(this, 'name', { value: name, configurable: true });
    // The stack was made before the name was known, and begins with it.
    Error.captureStackTrace(this, new.target);
  }

  get code(): number {
    return NUMBERED.split(' ').findIndex((word) => `${word}Error` === this.name) + 1;
  }
}
