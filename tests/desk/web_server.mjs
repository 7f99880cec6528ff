// Web servers that end with their test.
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { after } from 'node:test';
import { gzipSync } from 'node:zlib';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };
const PATH = '/registry/check/';

/** Runs until the end of the test that has started it, or else of the file. `answerWith` sets the handler of its requests. */
export async function startServer(port = 0, host = '127.0.0.1') {
  const server = createServer();
  server.keepAliveTimeout = 0; // Closing an idle connection would race with the client's next request.
  const start = () => once(server.listen(port, host).unref(), 'listening');
  const stop = () => new Promise((resolve) => (server.close(() => resolve()), server.closeAllConnections()));
  after(stop);
  await start();
  port = server.address().port;
  return { origin: `http://${host}:${port}`, port, start, stop, answerWith: (handler) => server.on('request', handler) };
}

/**
 * Serves the folder under a sub-path, as the plainest web server: it compresses, knows three media types, and says nothing about
 * caching. `asked` has all that it has heard, and the bytes of each answer.
 */
export async function serve(folder) {
  const asked = [];
  const { origin, start, stop, answerWith } = await startServer();
  answerWith((request, response) => {
    const name = request.url.replace(PATH, '') || 'index.html';
    const found = existsSync(join(folder, name));
    const body = gzipSync(found ? readFileSync(join(folder, name)) : 'not found');
    asked.push({ name, method: request.method, headers: request.rawHeaders.join('\n'), bytes: body.length });
    response.writeHead(found ? 200 : 404, { 'Content-Type': TYPES[extname(name)] ?? 'application/octet-stream', 'Content-Encoding': 'gzip' });
    response.end(body);
  });
  return { address: origin + PATH, asked, start, stop };
}
