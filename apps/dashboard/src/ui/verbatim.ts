/** The attributes of a field for a key, a value or a name, which a phone must not capitalise or correct. */
export const verbatim = {
  autocomplete: 'off',
  autocapitalize: 'off',
  autocorrect: 'off',
  spellcheck: 'false',
} as const;
