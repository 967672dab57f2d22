import { Command, Option } from 'commander';
import type { CheckFileOptions } from './report.ts';

/** `labs check FILE --model NAME` */
export function checkCommand(): Command {
  return new Command('check')
    .description('check a recorded history against a consistency model')
    .argument('[file]', 'file with the history, or a Jepsen or Maelstrom test folder; - reads standard input')
    .option(
      '--model <name>',
      'consistency level or data type to check against; see --list (default: one that fits the history)',
    )
    .option('--initial <value>', 'initial value of registers in a Jepsen history (default: nil)')
    .option('--total-amount <n>', 'total balance of Jepsen’s bank workload (default: the sum of the first read)')
    .option('--allow-negative-balances', 'let the accounts of a bank be overdrawn')
    .option('--list', 'show all levels, objects and formats')
    .option('--format <name>', 'jsonl, edn, porcupine or jepsen (default: recognized from the file)')
    .addOption(new Option('--reporter <name>', 'output format: text or json').default('text'))
    .option('--html <file>', 'draw the history (linearizability only)')
    .option('--max-steps <n>', 'give up after this many search steps, and answer "unknown"')
    .option('--max-memory <mib>', 'give up after using this many MiB of memory, and answer "unknown"')
    .action(async (file: string | undefined, options: CheckFileOptions) => {
      const { runCheck } = await import('./run-check.ts');
      process.exitCode = await runCheck(file, options);
    });
}
