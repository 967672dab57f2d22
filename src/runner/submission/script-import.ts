/** Matches the name in each `import` and `require` of a script, without parsing it. */
export const SCRIPT_IMPORT = /(?<=\b(?:from|import|require)[\s(]{0,9}['"])[^'"\n]{1,400}(?=['"])/g;
