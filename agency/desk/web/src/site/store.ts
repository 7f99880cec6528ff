// What the page keeps on the device. All calls fail where the browser lets pages keep nothing.
import { home } from './settings';

interface Stored {
  /** The last good bundle and snapshot. */
  lists: { trust: string; snapshot: Uint8Array };
  /** The codes and credential files that the holder has asked to keep. */
  certificates: string[];
}

const TABLE = 'values';

function openStore(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(home);
    request.onupgradeneeded = () => request.result.createObjectStore(TABLE);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Reads a value, and with `change` replaces it, in one step: the page may be open twice. Gives what is then stored. */
export async function stored<K extends keyof Stored>(key: K, change?: (old?: Stored[K]) => Stored[K]): Promise<Stored[K] | undefined> {
  const store = await openStore();
  return new Promise<Stored[K] | undefined>((resolve, reject) => {
    const transaction = store.transaction(TABLE, change ? 'readwrite' : 'readonly');
    const table = transaction.objectStore(TABLE);
    const request = table.get(key);
    let value: Stored[K] | undefined;
    request.onsuccess = () => {
      value = change ? change(request.result) : request.result;
      if (change) table.put(value, key);
    };
    transaction.oncomplete = () => resolve(value);
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => store.close());
}
