// The worker of PDF.js, which becomes pdf.worker.js. If a browser cannot start it, PDF.js imports it into the page.
import './polyfills';
// @ts-expect-error: the package has no types for this module
export { WorkerMessageHandler } from 'pdfjs-dist/legacy/build/pdf.worker.min.mjs';
