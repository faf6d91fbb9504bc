import { parseSync, Visitor } from 'rolldown/utils';

/**
 * Passes the doc comment of each field to zod's `describe`. Editors read only doc comments, and the
 * OpenAPI document only descriptions, so this lets both show the same text.
 */
const describeFields = {
  name: 'describe-fields',
  transform: {
    filter: { id: /\.ts$/ },
    handler(code, id) {
      const { program, comments } = parseSync(id, code);
      const insertions = [];
      const Property = ({ start, end, key, value, shorthand }) => {
        const comment = comments.findLast((one) => one.end <= start);
        if (!comment?.value.startsWith('*') || code.slice(comment.end, start).trim()) return;
        const text = comment.value.replaceAll(/(^|\n)\s*\*/g, '').trim();
        insertions.push(
          [value.start, `${shorthand ? `${key.name}: ` : ''}withDescription(`],
          [end, `, ${JSON.stringify(text)})`],
        );
      };
      new Visitor({ Property }).visit(program);
      const described = insertions
        .sort(([a], [b]) => b - a)
        .reduce((text, [at, added]) => text.slice(0, at) + added + text.slice(at), code);
      // An object that is no schema can have doc comments too.
      return `${described}
        function withDescription(value, text) { return value?.describe?.(text) ?? value; }`;
    },
  },
};

/**
 * `@quorate/contract/described` is a copy of the contract whose fields have descriptions. Only the
 * OpenAPI document loads it, so the texts cost clients and starting nodes nothing.
 */
export default {
  input: 'src/index.ts',
  external: 'zod',
  plugins: [describeFields],
  checks: { bundlerTimings: false },
  output: { file: 'dist/described.js', comments: false },
};
