/** Tells whether a name contains what somebody has typed. Case and accents do not matter, so `diaz` finds Díaz. */
export function hasText(name: string, typed: string): boolean {
  return plain(name).includes(plain(typed.trim()));
}

function plain(text: string): string {
  return text
    .normalize('NFD')
    .replaceAll(/\p{Nonspacing_Mark}/gu, '')
    .toLowerCase();
}
