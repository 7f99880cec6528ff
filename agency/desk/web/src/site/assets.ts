// The page's own files. Each is fetched once, and kept in the cache from which worker.ts answers.
import { MissingFile } from '../parts/host';
import { home, settings, settingsText } from './settings';

const addressOf = (name: string) => home + settings.assets[name];

/** Nothing without HTTPS, and in some private windows. */
const openCache = async () => (isSecureContext ? globalThis.caches?.open(home).catch(() => undefined) : undefined);

/** Some servers answer every address with some page. That must not be kept for ever. */
async function hasItsHash(name: string, response: Response): Promise<boolean> {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer()));
  const hex = Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return hex.startsWith(/(\w+)-/.exec(settings.assets[name])![1]);
}

async function load(name: string): Promise<Response> {
  const cache = await openCache();
  const kept = await cache?.match(addressOf(name));
  if (kept) return kept;
  for (const mode of ['force-cache', 'reload'] as const) {
    const response = await fetch(addressOf(name), { cache: mode });
    if (!response.ok || (cache && !(await hasItsHash(name, response)))) continue;
    await cache?.put(addressOf(name), response.clone()).catch(() => {}); // the device may be full
    return response;
  }
  throw new MissingFile(name);
}

export const assetBytes = (name: string): Promise<ArrayBuffer> =>
  load(name)
    .then((response) => response.arrayBuffer())
    .catch(() => Promise.reject(new MissingFile(name)));

/** The file is at hand when this returns. */
export const assetAddress = (name: string): Promise<string> => assetBytes(name).then(() => addressOf(name));

/**
 * Makes this version of the page the one that opens offline, and says whether that has worked. The former one stays until all
 * `needed` files are kept.
 */
export async function keepPage(needed: string[]): Promise<boolean> {
  const cache = await openCache();
  if (!cache || !navigator.serviceWorker) return false;
  await navigator.serviceWorker.register('symbolon-worker.js');
  for (const name of needed) {
    await assetBytes(name);
    if (!(await cache.match(addressOf(name)))) return false;
  }
  const isThis = async (page?: Response) => (await page?.clone().text())?.includes(settingsText);
  if (!(await isThis(await cache.match(home)))) {
    const page = await fetch(home, { cache: 'no-cache' });
    if (!(await isThis(page))) return false;
    // A browser opens no page that was redirected on its way into the cache.
    await cache.put(home, new Response(await page.text(), { headers: { 'Content-Type': 'text/html' } }));
    const current = [home, ...Object.keys(settings.assets).map(addressOf)];
    for (const { url } of await cache.keys()) if (!current.includes(url)) await cache.delete(url);
  }
  await navigator.serviceWorker.ready;
  return true;
}
