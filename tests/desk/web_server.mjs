// The plainest web server: it compresses, knows three media types, and says nothing about caching.
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };
const PATH = '/registry/check/';

/** Serves the folder under a sub-path until `stop`. `asked` has all that it has heard, and the bytes of each answer. */
export async function serve(folder) {
  const asked = [];
  const server = createServer((request, response) => {
    const name = request.url.replace(PATH, '') || 'index.html';
    const found = existsSync(join(folder, name));
    const body = gzipSync(found ? readFileSync(join(folder, name)) : 'not found');
    asked.push({ name, method: request.method, headers: request.rawHeaders.join('\n'), bytes: body.length });
    response.writeHead(found ? 200 : 404, { 'Content-Type': TYPES[extname(name)] ?? 'application/octet-stream', 'Content-Encoding': 'gzip' });
    response.end(body);
  });
  const listen = (port) => new Promise((resolve) => server.listen(port, '127.0.0.1', resolve).unref());
  await listen(0);
  const { port } = server.address();
  return {
    address: `http://127.0.0.1:${port}${PATH}`,
    asked,
    stop: () => new Promise((resolve) => server.close(resolve).closeAllConnections()),
    start: () => listen(port),
  };
}
