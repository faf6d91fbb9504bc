const expression = "domEnv ? nav.language : 'en-US'";

/**
 * Makes uPlot format numbers in the browser's default locale. When it loads, it passes `navigator.language` to `Intl`,
 * which throws for a POSIX locale such as `C`. Remove this once a release has the fix (leeoniya/uPlot, pull request 1054).
 */
export const uplotLocale = {
  name: 'uplot-locale',
  transform: {
    filter: { id: /node_modules.uplot.+\.js$/ },
    handler(code, id) {
      if (!code.includes(expression)) this.error(`${id} does not contain ${expression}.`);
      return code.replace(expression, 'undefined');
    },
  },
};
