// PDF.js with its decoders of scanned pages. This becomes pdf.js, which a page loads for its first PDF file.
import './polyfills';
import { getDocument, GlobalWorkerOptions, type PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import jbig2 from 'pdfjs-dist/wasm/jbig2.wasm';
import openjpeg from 'pdfjs-dist/wasm/openjpeg.wasm';

// The first also decodes CCITT fax pictures. Without its decoder, PDF.js leaves a picture out and reports no error.
const DECODERS: Record<string, Uint8Array> = { 'jbig2.wasm': jbig2, 'openjpeg.wasm': openjpeg };

/** PDF.js would fetch a decoder when a page needs it. That would fail offline, and tell the server something about the paper. */
class BundledFiles {
  async fetch({ filename }: { filename: string }): Promise<Uint8Array> {
    if (!Object.hasOwn(DECODERS, filename)) throw new Error(`${filename} is not bundled`);
    return DECODERS[filename];
  }
}

/** `worker` is the address of pdf.worker.js. The caller ends the document with `loadingTask.destroy()`. */
export function openDocument(data: Uint8Array | ArrayBuffer, worker: string): Promise<PDFDocumentProxy> {
  GlobalWorkerOptions.workerSrc = worker;
  return getDocument({ data, BinaryDataFactory: BundledFiles }).promise;
}
