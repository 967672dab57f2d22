import { InvalidArgumentError } from 'commander';

/** A parser for an option of commander that takes a whole number of at least `least`. */
export function wholeNumber(least) {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= least) return Number(text);
    throw new InvalidArgumentError(`Expected a whole number of at least ${least}.`);
  };
}
