<script lang="ts">
  import { clock } from '../../text/notation.js';
  import { href } from '../../state/route.js';

  interface Props {
    t: number;
    /** Whether to leave out the milliseconds. */
    short?: boolean;
    /** Further parameters of the address. */
    params?: Readonly<Record<string, string>>;
  }
  /** A time of day that leads to the Cluster page at that moment. */
  const { t, short = false, params = {} }: Props = $props();

  const time = $derived(clock(t));
</script>

<a href={href('cluster', null, { ...params, t: String(t) })} title="Show the cluster at {time}">
  {short ? time.slice(0, 8) : time}
</a>

<style>
  a {
    display: inline-block;
    color: var(--ink-faint);
    font-size: var(--text-s);
    line-height: 1.5rem;
    text-decoration-color: var(--line);
    text-underline-offset: 0.2em;
  }

  a:hover {
    color: var(--ink);
    text-decoration-color: currentcolor;
  }
</style>
