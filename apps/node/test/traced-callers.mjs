// Makes 64 concurrent writes, each in its own trace, and prints the client's spans by trace. Without QUORATE_URL, it embeds a node.
import { trace } from '@opentelemetry/api';
import {
  InMemorySpanExporter,
  NodeTracerProvider,
  SimpleSpanProcessor,
} from '@opentelemetry/sdk-trace-node';
import { connect } from '@quorate/client';
import { embed } from '@quorate/embed';

const exporter = new InMemorySpanExporter();
const provider = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] });
provider.register();

const url = process.env.QUORATE_URL;
const logger = { info: () => undefined, warn: () => undefined, error: () => undefined };
const embedded = url ? null : await embed({ inMemory: true, logger });
const db = embedded?.db ?? connect(url);

// This call is outside of any trace, and makes the first caller's write fail.
await db.set('logins/0', 'taken');
const traceIds = await Promise.all(
  Array.from({ length: 64 }, (_, n) =>
    trace.getTracer('test').startActiveSpan('request', async (span) => {
      await db.set(`logins/${n}`, 'user', { ifAbsent: true }).catch(() => null);
      return span.spanContext().traceId;
    }),
  ),
);
await (embedded ?? db).close();
await provider.forceFlush();

const spans = exporter.getFinishedSpans().map((span) => {
  const { name, status, attributes, events } = span;
  return { caller: traceIds.indexOf(span.spanContext().traceId), name, status, attributes, events };
});
console.log(JSON.stringify(spans.toSorted((a, b) => a.caller - b.caller)));
