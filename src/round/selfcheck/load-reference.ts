import { referencePath } from '../../base/reference-path.ts';

/**
 * Loads a module below `reference`. The reference is TypeScript source even in the published package, so the module is
 * bundled before it is evaluated.
 */
export async function loadReference<Exports>(...path: string[]): Promise<Exports> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [referencePath(...path)],
    bundle: true,
    format: 'esm',
    platform: 'node',
    write: false,
    logLevel: 'silent',
  });
  const code = Buffer.from(outputFiles[0]?.text ?? '').toString('base64');
  return (await import(`data:text/javascript;base64,${code}`)) as Exports;
}
