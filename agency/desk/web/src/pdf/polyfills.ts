// Even the legacy build of PDF.js calls these two functions, which Safari lacks before 17.4, Chrome before 119 and Firefox before 122.

function addIfMissing(owner: object, name: string, value: unknown): void {
  if (!(name in owner)) Object.defineProperty(owner, name, { value, writable: true, configurable: true });
}

addIfMissing(Promise, 'withResolvers', () => {
  let resolve, reject;
  const promise = new Promise((...settlers) => ([resolve, reject] = settlers));
  return { promise, resolve, reject };
});

// The old buffer is not detached. PDF.js does not use it again.
addIfMissing(ArrayBuffer.prototype, 'transferToFixedLength', function (this: ArrayBuffer, length = this.byteLength) {
  const copy = new Uint8Array(length);
  copy.set(new Uint8Array(this).subarray(0, length));
  return copy.buffer;
});
