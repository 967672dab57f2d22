/** A constant locale and time zone. The machine's own must not influence a simulation. */
export const FIXED_LOCALE = { TZ: 'UTC', LC_ALL: 'en_US.UTF-8', LANG: 'en_US.UTF-8' } as const;

/** Some installations of Node start only with `LD_LIBRARY_PATH`. `GOTOOLCHAIN` may forbid a download. */
const INHERITED = ['PATH', 'LD_LIBRARY_PATH', 'HOME', 'TMPDIR', 'ESBUILD_BINARY_PATH', 'GOTOOLCHAIN'] as const;

/**
 * The environment of a process that runs student code. It holds none of our secrets and nothing that slows the start.
 */
export function childEnvironment(): Record<string, string> {
  const inherited = INHERITED.flatMap((name) => {
    const value = process.env[name];
    return value === undefined ? [] : [[name, value]];
  });
  return { ...Object.fromEntries(inherited), ...FIXED_LOCALE };
}
