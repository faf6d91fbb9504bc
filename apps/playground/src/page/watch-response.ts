import type { BackendSocket } from '@quorate/dashboard/backend';

/** The answer to `GET /watch`. Its body comes through a socket, which ends with the node and is no part of the run. */
export function watchResponse(socket: BackendSocket, path: string): Response {
  const text = new ReadableStream<string>({
    start(stream) {
      const end = () => {
        socket.close();
        stream.close();
      };
      socket.on('connect', () => socket.emit('watch', path));
      socket.on('watch', (events) => stream.enqueue(events as string));
      socket.on('connect_error', end);
      socket.on('disconnect', end);
      socket.connect();
    },
    cancel: () => void socket.close(),
  });
  const headers = { 'content-type': 'text/event-stream' };
  return new Response(text.pipeThrough(new TextEncoderStream()), { headers });
}
