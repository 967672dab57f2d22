import { Command, Option } from 'commander';
import { requireOwnCode } from '../options/host-option.ts';
import { noteIdleOptions } from '../options/idle-options.ts';
import type { CompareOptions } from './run-compare.ts';

/** `labs compare [system…]` */
export function compareCommand(): Command {
  const command = new Command('compare')
    .description('compare the lectures’ systems, and your own')
    .argument(
      '[system...]',
      'systems to compare, or `all` (default: your service with FaRM, Spanner, COPS and Bitcoin; without one, all)',
    )
    .option('--workload <name>', 'kind of requests that the clients send', 'read-heavy')
    .option('--topology <name>', 'where the servers are (default: three-regions; datacenter with --sweep nodes)')
    .option(
      '--faults <name>',
      'faults to inject; `all` tries each fault that the system tolerates, one after another',
      'none',
    )
    .option('--role <name>', 'server that fails, such as leader or tail (default: the one whose loss hurts most)')
    .option('--seed <n>', 'seed of all random choices', '1')
    .option('--seeds <k>', 'number of seeds; shows the worst verdict and the medians', '1')
    .option('--clients <n>', 'number of clients in all sites together (default: 48; 240 with --sweep load)')
    .option(
      '--requests <n>',
      'number of requests of all clients (default: 2000; fewer if requests conflict, or with --sweep)',
    )
    .option('--rate <n>', 'requests per second, or `max` for no pauses (default: spread the requests over 20 s)')
    .addOption(
      new Option('--sweep <what>', 'raise the load to find the throughput, or add servers').choices(['load', 'nodes']),
    )
    .addOption(
      new Option('--papers', 'try the figures of the lectures and papers, each in its own setting').conflicts([
        ...['workload', 'topology', 'faults', 'role', 'seed', 'seeds'],
        ...['clients', 'requests', 'rate', 'sweep', 'plant'],
      ]),
    )
    .option('--plant <bug>', 'put this bug into its system, to see how the checker finds it')
    .option('--submission <dir>', 'folder with your code (default: from grading.config.json)')
    .option('--config <file>', 'config file (default: grading.config.json in this folder or above)')
    .option('--list', 'list all systems, workloads, topologies, faults and planted bugs')
    .option('--html <file>', 'also write a page with plots')
    .addOption(new Option('--reporter <name>', 'output format').choices(['text', 'json']).default('text'))
    .addOption(new Option('-j, --jobs <j>').hideHelp());
  noteIdleOptions(command, () => ({ jobs: 'the systems run one after another' }));
  return command.action(async (systems: string[], options: CompareOptions) => {
    requireOwnCode(options.submission ?? '.', 'labs test');
    const { runCompare } = await import('./run-compare.ts');
    process.exitCode = await runCompare(systems, options);
  });
}
