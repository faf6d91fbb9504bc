/** The version of Quorate. `npm version` updates it, because this project's build cannot import the root's package.json. */
export const version = '0.20.0';
