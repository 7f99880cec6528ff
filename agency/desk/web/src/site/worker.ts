// The service worker. It only answers from the cache, which the page fills (assets.ts). So it need not change with the page.

interface FetchEvent extends Event {
  request: Request;
  respondWith(response: Promise<Response>): void;
}
const worker = self as unknown as {
  registration: { scope: string };
  clients: { claim(): Promise<void> };
  skipWaiting(): Promise<void>;
};

const PATIENCE_MS = 3000;
const { scope } = worker.registration;

const cached = (address: string) => caches.match(address, { cacheName: scope });

/** The server's page; the kept one if the server is away, broken or slow. */
async function page(request: Request): Promise<Response> {
  const kept = await cached(scope);
  const asked = fetch(request, { cache: 'no-cache' });
  if (!kept) return asked;
  const late = new Promise<Response>((resolve) => setTimeout(resolve, PATIENCE_MS, kept));
  return Promise.race([asked.then((answer) => (answer.status < 400 ? answer : kept)).catch(() => kept), late]);
}

addEventListener('install', () => void worker.skipWaiting());
addEventListener('activate', () => void worker.clients.claim());
addEventListener('fetch', (event) => {
  const fetching = event as FetchEvent;
  const { request } = fetching;
  const address = request.url.split(/[?#]/)[0];
  if (request.mode === 'navigate' && [scope, scope + 'index.html'].includes(address)) {
    fetching.respondWith(page(request));
  } else if (address.startsWith(scope + 'assets/')) {
    fetching.respondWith(cached(address).then((kept) => kept ?? fetch(request)));
  }
});
