import { Command } from 'commander';
import type { DoctorOptions } from './run-doctor.ts';

/** `labs doctor` */
export function doctorCommand(): Command {
  return new Command('doctor')
    .description('check that this computer has what labs needs')
    .option('--json', 'print JSON')
    .option('--go', 'build and run a program in Go, even if there is no Go code in this folder')
    .action(async (options: DoctorOptions) => {
      const { runDoctor } = await import('./run-doctor.ts');
      process.exitCode = await runDoctor(options);
    });
}
