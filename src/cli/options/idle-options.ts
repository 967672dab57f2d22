import type { Command } from 'commander';

/** The name under which commander delivers an option → the reason why it can have no effect, or false if it can. */
type Reasons<Options> = { [Name in keyof Options]?: string | false | undefined };

/** Lets a command say which of the options that were typed have no effect beside the others. It goes on without them. */
export function noteIdleOptions<Options>(
  command: Command,
  reasonsFor: (options: Options) => Reasons<Options>,
): Command {
  return command.hook('preAction', () => {
    for (const [name, reason] of Object.entries(reasonsFor(command.opts() as Options))) {
      if (!reason || command.getOptionValueSource(name) !== 'cli') continue;
      const isNegated = command.getOptionValue(name) === false;
      const typed = command.options.find((option) => option.attributeName() === name && option.negate === isNegated);
      console.error(`note: ${typed?.flags.match(/--[\w-]+/)?.[0]} has no effect: ${reason}`);
    }
  });
}

/** The same reason for several options. */
export function allIdle(names: readonly string[], reason: string | false): Record<string, string | false> {
  return Object.fromEntries(names.map((name) => [name, reason]));
}
