/** The texts in the tests' commands that any format saves as they are: `#17#`, `command 17`, and values like `x 17 `. */
const MARKS = /#\d+#|command \d+|x \d+ (?:\d+ y)?/g;

export function marksIn(text: string): string[] {
  return text.match(MARKS) ?? [];
}
