// Oxlint cannot read a component's types. svelte-check can, and then ignores this declaration.
declare module '*.svelte' {
  const component: import('svelte').Component<Record<string, unknown>>;
  export default component;
}
