import type { GradingSystem } from './describe-machine.ts';

/** Says which Node and Go an autograder uses, and what its platform must have for them. @param go absent if no lab accepts Go. */
export function describeRuntime(system: GradingSystem, node: string, go: string | undefined): string {
  const major = Number.parseInt(node, 10);
  switch (system) {
    case 'gradescope':
      return `Its setup installs Node ${node}${go ? ` and Go ${go}` : ', and no Go'}. The base image must be Ubuntu 20.04 or newer.`;
    case 'classroom50':
      return [
        `It downloads Node ${node} if the runner’s is older than ${major}; to save that time, give the assignment "runtime": { "node": "${major}" }.`,
        go ? `The runner needs a \`go\` command, which downloads Go ${go}.` : 'It needs no Go.',
      ].join(' ');
    case 'autolab':
      return [
        `Install Node ${major} in the grading image. That needs glibc 2.28, so Ubuntu 18.04, Autolab’s default, is too old.`,
        go ? `For code in Go, also install Go ${go}, as \`go\`, or beside it as \`go${go}\`.` : 'It needs no Go.',
      ].join(' ');
  }
}
