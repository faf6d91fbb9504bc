import { loginHeader, loginStorageKey } from '@quorate/contract';

/**
 * The page of the login link. It moves the secret from the link's fragment, which reaches no
 * server, into the storage of this origin. A cookie would go to every port of the host. All its
 * addresses are relative, so they keep the folder of a reverse proxy.
 */
export const loginPage = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="favicon.svg" type="image/svg+xml">
<title>Log in · Quorate</title>
<style>body { max-width: 40rem; margin: 3rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui }</style>
<main aria-live="polite">
<noscript>Quorate's dashboard needs JavaScript.</noscript>
<section id="invalid" hidden>
<h1>This login link is not valid</h1>
<p>The dashboard server prints a new link at each start, and when its token changes. Open the last
one in its terminal, or in its log, such as <code>docker compose logs dashboard</code>. Copy the
whole link, including the part after <code>#</code>.</p>
<p>You can also <a href="./">open the dashboard</a>, and enter your own token.</p>
</section>
<section id="failed" hidden>
<h1>The login has failed</h1>
<p>The dashboard server does not respond, or this browser forbids the site to store data. Check both,
and open the link again.</p>
</section>
</main>
<script>
async function logIn() {
  const [, secret = ''] = /^#secret=(\\w+)/.exec(location.hash) ?? [];
  history.replaceState(null, '', location.pathname);
  const { ok, status } = await fetch('api/login', { headers: { '${loginHeader}': secret } });
  if (!ok) return show(status === 403 ? 'invalid' : 'failed');
  localStorage.setItem('${loginStorageKey}' + new URL('./', location.href).pathname, secret);
  location.replace('./');
}
function show(id) {
  for (const section of document.querySelectorAll('section')) section.hidden = section.id !== id;
}
// A link that is pasted over this page changes only the fragment.
onhashchange = onload = () => logIn().catch(() => show('failed'));
</script>
</html>
`;
