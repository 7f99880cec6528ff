// Finds codes in pictures, PDF files and what a camera sees. Everything stays in this browser.
import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader';
import { joinZones } from './zone_lines';

prepareZXingModule({ overrides: { locateFile: (name: string) => '/' + name } });

const PDF_PIXELS_PER_POINT = 200 / 72;
const MOST_PAGES = 200; // a large family has fewer certificates

/** The texts of the codes in a picture; none if there are none. */
export async function codesIn(picture: Blob | ImageData): Promise<string[]> {
  const found = await readBarcodes(picture, { formats: ['QRCode'], tryHarder: true, maxNumberOfSymbols: 16 });
  return found.filter((code) => code.isValid && code.text.trim()).map((code) => code.text);
}

const isPdf = (file: File) => file.type === 'application/pdf' || file.name.endsWith('.pdf');

async function openPdf(file: Blob) {
  const pdf = await import('pdfjs-dist/legacy/build/pdf.mjs');
  pdf.GlobalWorkerOptions.workerSrc = '/pdf.worker.js';
  return pdf.getDocument({ data: await file.arrayBuffer(), isEvalSupported: false }).promise;
}

/** A picture, a text, and a PDF file that cannot be read count as one page. */
export async function countPages(file: File): Promise<number> {
  const pages = isPdf(file) ? await openPdf(file).catch(() => undefined) : undefined;
  const count = pages?.numPages ?? 1;
  await pages?.destroy();
  return count;
}

async function codesInPdf(file: Blob, onPage?: (done: number) => void): Promise<string[]> {
  const pages = await openPdf(file);
  const codes: string[] = [];
  for (let i = 1; i <= (onPage ? pages.numPages : Math.min(pages.numPages, MOST_PAGES)); ++i) {
    const page = await pages.getPage(i);
    const viewport = page.getViewport({ scale: PDF_PIXELS_PER_POINT });
    const canvas = document.createElement('canvas');
    canvas.width = viewport.width;
    canvas.height = viewport.height;
    const canvasContext = canvas.getContext('2d', { willReadFrequently: true })!;
    await page.render({ canvasContext, viewport }).promise;
    codes.push(...(await codesIn(canvasContext.getImageData(0, 0, canvas.width, canvas.height))));
    onPage?.(i);
  }
  return codes;
}

/** The codes in a file that somebody dropped: a PDF, a picture, or a text with a code on each line. With `onPage`, a PDF is read to its end. */
export async function codesInFile(file: File, onPage?: (done: number) => void): Promise<string[]> {
  if (isPdf(file)) return codesInPdf(file, onPage);
  if (file.type.startsWith('image/')) return codesIn(file);
  const text = await file.text();
  // A seal and a holder's file are one text with several lines.
  if (text.trimStart().startsWith('{')) return [text];
  return joinZones(text.split(/[\r\n]/).filter((line) => line.trim() !== ''));
}
