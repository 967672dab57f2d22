import type { Command, Option } from 'commander';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { REPORTERS } from '../options/report-options.ts';

/**
 * The words that can replace the last of the typed ones. If there are none, the shell offers files.
 *
 * @param words the words after `labs` up to the cursor. The last one may be empty.
 */
export async function completions(command: Command, words: readonly string[]): Promise<string[]> {
  const inner = command.commands.find((candidate) => candidate.name() === words[0]);
  if (inner !== undefined && words.length > 1) return completions(inner, words.slice(1));
  return [...new Set(await candidates(command, words))].filter((word) => word.startsWith(words.at(-1) ?? ''));
}

async function candidates(command: Command, words: readonly string[]): Promise<readonly string[]> {
  const help = command.createHelp();
  const option = command.options.find(
    ({ long, short, required }) => required && [long, short ?? long].includes(words.at(-2)),
  );
  if (option !== undefined) return option.argChoices ?? valuesOf(kindOf(option, command), words);
  if (words.at(-1)?.startsWith('-')) {
    // An option with two long names has the ordinary one in the place of the short name.
    return help.visibleOptions(command).flatMap(({ short, long }) => (short?.startsWith('--') ? short : (long ?? [])));
  }
  if (command.commands.length > 0) return help.visibleCommands(command).map((inner) => inner.name());
  const [argument] = command.registeredArguments;
  if (argument?.name() === 'topic' && command.parent !== null) {
    const { topicsOf } = await import('../../report/manual/topics.ts');
    const commands = command.parent.commands.map((each) => each.name());
    const topics = topicsOf(await configOf(words), commands);
    return [...(await candidates(command.parent, words)), ...topics.map(({ name }) => name)];
  }
  return argument?.argChoices ?? valuesOf(argument?.name(), words);
}

function kindOf(option: Option, command: Command): string {
  if (option.flags.endsWith('<parts>')) return 'part';
  const hasAllFormats = command.options.some(({ long }) => long === '--report');
  return option.name() === 'reporter' && hasAllFormats ? 'format of a report' : option.name();
}

/** The values of an argument or an option with this name. */
async function valuesOf(kind: string | undefined, words: readonly string[]): Promise<readonly string[]> {
  switch (kind) {
    case 'part': {
      const { parts, tests } = (await configOf(words)).course;
      // Hundreds of tests would hide the parts, so tests are offered once their part has been typed.
      const typed = words.at(-1) ?? '';
      const own = namesOf(tests).filter((name) => typed.startsWith(name.replace(/[^/]+$/, '')));
      return ['all', ...parts.map(({ name }) => name.replace(/\/.*/, '')), ...namesOf(parts), ...own];
    }
    case 'token':
      return namesOf((await configOf(words)).course.tests).map((name) => `${name}@`);
    case 'course':
      return (await import('../../labs/courses/registry.ts')).COURSE_IDS;
    case 'question':
      return (await import('../../lectures/registry.ts')).LECTURES.flatMap(({ number, subject, questions }) =>
        [`${number}`, subject].flatMap((name) => [name, ...questions.map(({ id }) => `${name}/${id}`)]),
      );
    case 'model':
      return (await import('../../checker/files/subjects.ts')).SUBJECTS.map(({ id }) => id);
    case 'format of a report':
      return REPORTERS;
    case 'reporter':
      return ['text', 'json'];
    default:
      return [];
  }
}

function namesOf(things: readonly { id: string; name: string }[]): string[] {
  return things.flatMap(({ id, name }) => [id, name]);
}

/** The config that the command would use with the options that have been typed so far. */
async function configOf(words: readonly string[]): Promise<LoadedConfig> {
  const { openWorkspace } = await import('../../round/plan/workspace.ts');
  const options = ['course', 'config', 'submission'].flatMap((name) => {
    const at = words.indexOf(`--${name}`);
    return at < 0 ? [] : [[name, words[at + 1]]];
  });
  return openWorkspace({ ...Object.fromEntries(options), scenarios: false }).config;
}
