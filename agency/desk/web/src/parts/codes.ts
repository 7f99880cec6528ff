// Finds codes in pictures, PDF files and what a camera sees. Everything stays in this browser.
import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader';
import { isIcaoSeal } from '../../../../verifier/src/other_documents';
import { readScan } from '../../../../verifier/src/scan';
import { BadFile } from './bad_file';
import { host, MissingFile } from './host';
import { joinZones } from './zone_lines';

const PDF_PIXELS_PER_POINT = 200 / 72;
const MOST_PIXELS = 16_000_000; // of a canvas on an iPhone
const MOST_PAGES = 200; // a large family has fewer certificates

const TOO_LONG_SEAL = 4097; // The program refuses so many bytes, so more need not be sent.
const OWN_CODE = /^(symbolon[:-]|\{)/i;

let reader: Promise<unknown> | undefined;

/** Safari before 16 does not know the policy that allows it. */
async function runsWebAssembly(): Promise<boolean> {
  try {
    await WebAssembly.instantiate(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0));
    return true;
  } catch {
    return false;
  }
}

const scaleToFit = ({ width, height }: { width: number; height: number }) => Math.min(1, Math.sqrt(MOST_PIXELS / (width * height)));

/** Loads the reader of codes, once. It gets bytes, because not every web server knows the media type of WebAssembly. */
export function loadReader(): Promise<unknown> {
  reader ??= host.bytesOf('zxing_reader.wasm').then(
    async (wasmBinary) => {
      if (!(await runsWebAssembly())) throw new MissingFile('zxing_reader.wasm', 'old_browser');
      return prepareZXingModule({ overrides: { wasmBinary }, fireImmediately: true });
    },
    (error) => ((reader = undefined), Promise.reject(error)),
  );
  return reader;
}

/** A certificate may have a second, small code with the address of the public check page. */
export const isAddress = (code: string) => /^\s*https?:\/\/\S+\s*$/i.test(code);

/** Without addresses, unless there is nothing else. */
export function papersAmong(codes: string[]): string[] {
  const papers = codes.filter((code) => !isAddress(code));
  return papers.length > 0 ? papers : codes.slice(0, 1);
}

export const hexOf = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

/** ICAO's seal is binary, and the program takes it in hex. Other Data Matrix codes, such as postage, are passed over. */
async function sealsIn(picture: Blob | ImageData): Promise<string[]> {
  const found = await readBarcodes(picture, { formats: ['DataMatrix'], tryHarder: true, maxNumberOfSymbols: 4 });
  const texts = found.filter((code) => code.isValid).flatMap((code) => [hexOf(code.bytes), code.text]);
  return texts.filter((text) => isIcaoSeal(text) || text.startsWith('{'));
}

/** The texts of the codes in a picture; none if there are none. An address is among them only if it is the only one. */
export async function codesIn(picture: Blob | ImageData): Promise<string[]> {
  await loadReader();
  const found = await readBarcodes(picture, { formats: ['QRCode'], tryHarder: true, maxNumberOfSymbols: 32 });
  const codes = found.filter((code) => code.isValid && code.text.trim()).map((code) => code.text);
  return papersAmong(codes.some((code) => OWN_CODE.test(code)) ? codes : [...(await sealsIn(picture)), ...codes]);
}

/** The reader knows JPEG and PNG. Phones also have WebP and HEIC, which their browsers know. */
async function codesInPicture(file: File): Promise<string[]> {
  if (['image/jpeg', 'image/png'].includes(file.type)) return codesIn(file);
  const bitmap = await createImageBitmap(file).catch(() => undefined);
  if (!bitmap) return codesIn(file);
  const [width, height] = [bitmap.width, bitmap.height].map((side) => Math.floor(side * scaleToFit(bitmap)));
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d')!;
  context.fillStyle = '#fff';
  context.fillRect(0, 0, width, height);
  context.drawImage(bitmap, 0, 0, width, height);
  return codesIn(context.getImageData(0, 0, width, height));
}

/** The first bytes decide. The name counts only if they say nothing. */
async function kindOf(file: File): Promise<'pdf' | 'picture' | 'text'> {
  const start = await file.slice(0, 1024).text();
  if (OWN_CODE.test(readScan(start))) return 'text';
  if (/^\s*%PDF-\d/m.test(start)) return 'pdf';
  if (start.includes('\0')) return 'picture';
  return file.type === 'application/pdf' ? 'pdf' : file.type.startsWith('image/') ? 'picture' : 'text';
}

async function openPdf(file: Blob) {
  const [library, worker] = await Promise.all([host.addressOf('pdf.js'), host.addressOf('pdf.worker.js')]);
  const pdf: typeof import('pdfjs-dist') = await import(library);
  pdf.GlobalWorkerOptions.workerSrc = worker;
  return pdf.getDocument({ data: await file.arrayBuffer(), isEvalSupported: false }).promise;
}

/** A picture, a text, and a PDF file that cannot be read count as one page. */
export async function countPages(file: File): Promise<number> {
  const pages = (await kindOf(file).catch(() => undefined)) === 'pdf' ? await openPdf(file).catch(() => undefined) : undefined;
  const count = pages?.numPages ?? 1;
  await pages?.destroy();
  return count;
}

async function codesInPdf(file: Blob, onPage?: (done: number) => void): Promise<string[]> {
  const pages = await openPdf(file);
  const codes: string[] = [];
  for (let i = 1; i <= (onPage ? pages.numPages : Math.min(pages.numPages, MOST_PAGES)); ++i) {
    const page = await pages.getPage(i);
    const viewport = page.getViewport({ scale: PDF_PIXELS_PER_POINT * scaleToFit(page.getViewport({ scale: PDF_PIXELS_PER_POINT })) });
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

const END_BYTES = 4096;

/** Whether it begins as a PDF or PNG file and does not end as one. The PDF reader would take the pages that are left for all. */
async function isCut(file: File): Promise<boolean> {
  const [start, end] = await Promise.all([file.slice(0, 8).text(), file.slice(-END_BYTES).text()]);
  return start.startsWith('%PDF-') ? !end.includes('%%EOF') : start.startsWith('PNG', 1) && !end.includes('IEND');
}

async function codesInText(file: File): Promise<string[]> {
  const text = readScan(await file.text());
  if (!text.trim()) throw new BadFile('empty_file');
  if (isIcaoSeal(text) && !text.split('\n').slice(1).some(isIcaoSeal) && /^[\da-f\s]+$/i.test(text)) return [text.replace(/\s/g, '')];
  if (!text.trimStart().startsWith('{')) return papersAmong(joinZones(text.split(/[\r\n]/).filter((line) => /[^\s\p{Cc}]/u.test(line)).map(readScan)));
  // A seal and a holder's file are one text with several lines.
  try {
    JSON.parse(text);
  } catch {
    throw new BadFile('damaged_file');
  }
  return [text];
}

/**
 * The codes in a file that somebody dropped: a PDF, a picture, or a text with a code on each line. With `onPage`, a PDF is read to its
 * end. Throws BadFile or MissingFile.
 */
export async function codesInFile(file: File, onPage?: (done: number) => void): Promise<string[]> {
  if (file.size === 0) throw new BadFile('empty_file');
  try {
    const hex = hexOf(new Uint8Array(await file.slice(0, TOO_LONG_SEAL).arrayBuffer()));
    if (isIcaoSeal(hex)) return [hex];
    const kind = await kindOf(file);
    if (kind === 'pdf') {
      if (await isCut(file)) throw new BadFile('cut_file');
      return await codesInPdf(file, onPage);
    }
    if (kind === 'text') return await codesInText(file);
    const codes = await codesInPicture(file);
    if (codes.length > 0) return codes;
    // The reader does not tell a damaged picture from one without a code.
    if (await isCut(file)) throw new BadFile('cut_file');
    (await createImageBitmap(file)).close();
    return [];
  } catch (error) {
    throw error instanceof BadFile || error instanceof MissingFile ? error : new BadFile('damaged_file');
  }
}
