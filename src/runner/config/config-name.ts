/** The file that says what a course or a workspace wants. */
export const CONFIG_NAME = 'grading.config.json';
