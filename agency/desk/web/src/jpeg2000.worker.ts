// Decodes JPEG 2000, which browsers cannot. OpenJPEG runs as WebAssembly in a worker that the page can end, so a hostile picture
// reaches neither the program nor the page.
// @ts-expect-error: the package has no types for this module
import { JpxImage } from 'pdfjs-dist/legacy/image_decoders/pdf.image_decoders.min.mjs';

// Answers with one to four bytes a pixel, or with null.
onmessage = ({ data }: MessageEvent<Uint8Array>) => {
  try {
    postMessage(JpxImage.decode(data));
  } catch {
    postMessage(null);
  }
};
