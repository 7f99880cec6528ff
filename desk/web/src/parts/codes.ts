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

async function codesInPdf(file: Blob): Promise<string[]> {
  const pdf = await import('pdfjs-dist/legacy/build/pdf.mjs');
  pdf.GlobalWorkerOptions.workerSrc = '/pdf.worker.js';
  const pages = await pdf.getDocument({ data: await file.arrayBuffer(), isEvalSupported: false }).promise;
  const codes: string[] = [];
  for (let i = 1; i <= Math.min(pages.numPages, MOST_PAGES); ++i) {
    const page = await pages.getPage(i);
    const viewport = page.getViewport({ scale: PDF_PIXELS_PER_POINT });
    const canvas = document.createElement('canvas');
    canvas.width = viewport.width;
    canvas.height = viewport.height;
    const canvasContext = canvas.getContext('2d', { willReadFrequently: true })!;
    await page.render({ canvasContext, viewport }).promise;
    codes.push(...(await codesIn(canvasContext.getImageData(0, 0, canvas.width, canvas.height))));
  }
  return codes;
}

/** The codes in a file that somebody dropped: a PDF, a picture, or a text with a code on each line. */
export async function codesInFile(file: File): Promise<string[]> {
  if (file.type === 'application/pdf' || file.name.endsWith('.pdf')) return codesInPdf(file);
  if (file.type.startsWith('image/')) return codesIn(file);
  const text = await file.text();
  // A seal and a holder's file are one text with several lines.
  if (text.trimStart().startsWith('{')) return [text];
  return joinZones(text.split(/[\r\n]/).filter((line) => line.trim() !== ''));
}
