import { Command, Option } from 'commander';
import type { CheckFileOptions } from './report.ts';

/** `labs check FILE --model NAME` */
export function checkCommand(): Command {
  return new Command('check')
    .description('check a recorded history: is it linearizable, or consistent in another way?')
    .argument('[file]', 'file with the history, or the folder of a test of Jepsen or Maelstrom; - reads standard input')
    .option('--model <name>', 'expected consistency level or object; see --list (default: one that fits the history)')
    .option(
      '--initial <value>',
      'the value of registers before their first write, in a history of Jepsen (default: nil)',
    )
    .option('--total-amount <n>', 'the money in a bank of Jepsen (default: the sum of the first read)')
    .option('--allow-negative-balances', 'let the accounts of a bank be overdrawn')
    .option('--list', 'show all levels, objects and formats')
    .option('--format <name>', 'jsonl, edn, porcupine or jepsen (default: recognized from the file)')
    .addOption(new Option('--reporter <name>', 'format of the output: text or json').default('text'))
    .option('--html <file>', 'draw the history (linearizability only)')
    .option('--max-steps <n>', 'most steps to search; after them the answer is unknown')
    .option('--max-memory <mib>', 'most memory to use; beyond it the answer is unknown')
    .action(async (file: string | undefined, options: CheckFileOptions) => {
      const { runCheck } = await import('./run-check.ts');
      process.exitCode = await runCheck(file, options);
    });
}
