import { shortenPair } from '../../../../base/shorten-pair.ts';

/** A value that has changed. Long values keep the place at which they differ. */
export function BeforeAndAfter({ before, after, mostChars }: { before: string; after: string; mostChars: number }) {
  const [old, now] = shortenPair(before, after, mostChars);
  return (
    <>
      <del>{old}</del> → <ins>{now}</ins>
    </>
  );
}
