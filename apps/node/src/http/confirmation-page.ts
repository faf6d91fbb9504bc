import { type ArgumentsHost, Catch, type ExceptionFilter } from '@nestjs/common';
import type { Written } from '@quorate/contract';
import { invalidRequest, type RawQuery } from '@quorate/http';
import type { FastifyReply } from 'fastify';
import type { z } from 'zod';
import { UnconfirmedChange } from './access.guard.js';
import { sendError } from './error-filter.js';

/** Another site could frame the page, and trick the user into a click. */
const policy =
  "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'";

const warning =
  'Nothing has changed yet. Another site can redirect you to this address, so continue only if you want this change.';

/** Shows a change from the address bar in place of the guard's 403, with a button that sends it as a POST. */
@Catch(UnconfirmedChange)
export class ConfirmationPage implements ExceptionFilter {
  /** @param action for example `Set this key` */
  constructor(
    private readonly action: string,
    private readonly schema: z.ZodType,
  ) {}

  catch(_error: UnconfirmedChange, host: ArgumentsHost): void {
    const reply = host.switchToHttp().getResponse<FastifyReply>();
    const { error } = this.schema.safeParse(reply.request.query);
    if (error !== undefined) return sendError(reply, invalidRequest(error.issues));
    // A form without `action` is sent to the page's own URL, so the query arrives unchanged. In a
    // field, a browser would rewrite line breaks. The button has no `autofocus`, because the user
    // has just pressed Enter.
    const form = `<form method="post"><button>${this.action}</button></form>`;
    void reply.send(pageFor(reply, `${this.action}?`, warning, form));
  }
}

/**
 * The response to a change: a page for the button of the confirmation page, and otherwise `result`.
 * @param heading for example `The key was set`
 */
export function resultOrPage<Result extends Written>(
  reply: FastifyReply,
  result: Result,
  heading: string,
): Result | string {
  const { 'sec-fetch-mode': mode, 'sec-fetch-site': site } = reply.request.headers;
  if (mode !== 'navigate' || site !== 'same-origin') return result;
  return pageFor(reply, heading, `The cluster has committed this as log entry ${result.index}.`);
}

/** Sets the headers of a page that lists the request's parameters, and returns its HTML. */
function pageFor(reply: FastifyReply, heading: string, text: string, form = ''): string {
  void reply.header('content-security-policy', policy).type('text/html; charset=utf-8');
  const { query } = reply.request.given ?? reply.request;
  const rows = Object.entries(query as RawQuery).map(
    ([name, value]) => `<dt>${asText(name)}</dt><dd>${asText(String(value))}</dd>`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${heading} · Quorate</title>
<style>
  html { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
  main { max-width: 36rem; margin: 3rem auto; padding: 0 1rem }
  dd { min-height: 1lh; margin: 0 0 1rem; padding: 0.5rem; background: #8882; font-family: ui-monospace, monospace; white-space: break-spaces; overflow-wrap: anywhere }
  button { padding: 0.5rem 1rem; font: inherit }
</style>
<main>
<h1>${heading}</h1>
<p>${text}</p>
<dl translate="no">${rows.join('')}</dl>
${form}
</main>
</html>
`;
}

/** Also spells out the characters that are invisible, or that reorder the text around them. */
function asText(text: string): string {
  return text
    .replaceAll(/[&<]/g, (sign) => `&#${sign.charCodeAt(0)};`)
    .replaceAll(
      /(?![\n\t])[\p{Cc}\p{Bidi_Control}]/gu,
      (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
}
