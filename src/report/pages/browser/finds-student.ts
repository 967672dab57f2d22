import type { ShownStudent } from '../shown-student.ts';

/** Tells whether a search finds a student: by the name, the group, a key such as the login, or a note such as `late`. */
export function findsStudent(typed: string, { label, group, aliases, notes }: ShownStudent): boolean {
  const names = [
    group === undefined ? label : `${label} group ${group}`,
    ...aliases,
    ...notes.map((note) => note.label),
  ];
  return names.some((name) => hasText(name, typed));
}

/** Tells whether a name contains what somebody has typed. Case and accents do not matter, so `diaz` finds Díaz. */
function hasText(name: string, typed: string): boolean {
  return plain(name).includes(plain(typed.trim()));
}

function plain(text: string): string {
  return text
    .normalize('NFD')
    .replaceAll(/\p{Nonspacing_Mark}/gu, '')
    .toLowerCase();
}
