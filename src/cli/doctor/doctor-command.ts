import { Command } from 'commander';
import { writeText } from '../lay-out-console.ts';

/** `labs doctor` */
export function doctorCommand(): Command {
  return new Command('doctor')
    .description('check that this machine has what labs needs')
    .option('--json', 'print JSON')
    .action(async (options: { json?: boolean }) => {
      const { runDoctor } = await import('./run-doctor.ts');
      const { text, exitCode } = await runDoctor(options);
      writeText(text);
      process.exitCode = exitCode;
    });
}
