// Decodes JPEG 2000, which browsers cannot. OpenJPEG runs as WebAssembly in a worker that the page can end, so a hostile picture
// reaches neither the program nor the page.
import './pdf/polyfills';
// @ts-expect-error: the package has no types for this module
import { JpxImage } from 'pdfjs-dist/legacy/image_decoders/pdf.image_decoders.min.mjs';
import openjpeg from 'pdfjs-dist/wasm/openjpeg.wasm';

// The decoder asks this handler for its WebAssembly.
JpxImage.setOptions({ useWasm: true, useWorkerFetch: false, getHandler: () => ({ sendWithPromise: async () => openjpeg }) });

// Answers with one to four bytes a pixel, or with null.
onmessage = async ({ data }: MessageEvent<Uint8Array>) => {
  try {
    postMessage(await JpxImage.instance.decode(data));
  } catch {
    postMessage(null);
  }
};
