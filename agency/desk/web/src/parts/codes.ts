// Finds codes in pictures, PDF files and what a camera sees. Everything stays in this browser.
import type { PDFPageProxy } from 'pdfjs-dist';
import { prepareZXingModule } from 'zxing-wasm/reader';
import { isIcaoSeal } from '../../../../verifier/src/other_documents';
import { readScan } from '../../../../verifier/src/scan';
import type { Json } from '../desk';
import { greyOf } from '../reader/grey';
import { type Codes, codesAtFirstSight, codesOnPage, hexOf, isAddress } from '../reader/symbols';
import { number, t } from '../words';
import { ADDRESS_ONLY, next, unchecked, UNREADABLE, unreadable, why } from './answer';
import { BadFile } from './bad_file';
import { host, MissingFile } from './host';
import { joinZones } from './zone_lines';

const PDF_PIXELS_PER_POINT = 200 / 72;
const MOST_PIXELS = 16_000_000; // of a canvas on an iPhone
const MOST_PICTURE_PIXELS = 80_000_000; // as in office/pictures/decoders.h
const MOST_PAGES = 200; // a large family has fewer certificates

const TOO_LONG_SEAL = 4097; // The program refuses so many bytes, so more need not be sent.
const OWN_CODE = /^(symbolon[:-]|\{)/i;

// These are the first bytes of the formats that a browser may not know, as in office/pictures/picture_header.cc.
const FORMATS = {
  TIFF: /^(II[*+]\0|MM\0[*+])/,
  WebP: /^.{8}WEBPVP8/s,
  AVIF: /^.{4}ftypavi/s,
  HEIC: /^.{4}ftyphe/s,
  HEIF: /^.{4}ftypm[is]f1/s,
  'JPEG 2000': /^.{4}jP {2}\r\n/s,
  'JPEG XL': /^(.{4}JXL \r|\xff)\n/s,
  PNM: /^P[456]\n/,
};

/** A code that was found, or a page or file that has none to check. */
export interface Paper {
  /** "family.pdf, page 2" */
  from: string;
  code?: string;
  /** The verdict. A paper without a code has it from the start. */
  result?: Json;
  /** How many pages or codes beyond a limit this entry stands for. */
  count?: number;
}

interface Reading {
  /** How many pages of a PDF file, or codes of a text, are read. */
  most?: number;
  onPage?: (done: number) => void;
}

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

/** Without addresses, unless there is nothing else. */
function papersAmong(codes: string[]): string[] {
  const papers = codes.filter((code) => !isAddress(code));
  return papers.length > 0 ? papers : codes.slice(0, 1);
}

const textsOf = ({ papers, others }: Codes) => [...papers, ...others];

/** The texts of the codes in a picture, certificates and seals first. An address is among them only if it is the only one. */
export const codesIn = (picture: Blob | ImageData) => loadReader().then(async () => textsOf(await codesAtFirstSight(picture)));

/** As `codesIn`, with an empty text at the end if the page also has a damaged QR code. */
async function textsOnPage(picture: ImageData): Promise<string[]> {
  await loadReader();
  const codes = await codesOnPage(greyOf(picture));
  return codes.hasDamaged ? [...textsOf(codes).filter((text) => !isAddress(text)), ''] : textsOf(codes);
}

async function formatOf(file: File): Promise<string | undefined> {
  const start = String.fromCharCode(...new Uint8Array(await file.slice(0, 16).arrayBuffer()));
  return Object.entries(FORMATS).find(([, signature]) => signature.test(start))?.[0];
}

/** The browser tells a picture's size before it decodes the pixels. */
async function loadPicture(file: File): Promise<HTMLImageElement> {
  const [image, src] = [new Image(), URL.createObjectURL(file)];
  await new Promise((onload, onerror) => Object.assign(image, { onload, onerror, src })).finally(() => URL.revokeObjectURL(src));
  return image;
}

/** The browser decodes the picture, because it knows transparency, cameras' faults, and formats such as WebP. */
async function codesInPicture(file: File): Promise<string[]> {
  const format = await formatOf(file);
  // Safari would draw only the first page of a TIFF file.
  if (format === 'TIFF') throw new BadFile('picture_format', format);
  const image = await loadPicture(file).catch(async (error) => {
    throw format ? new BadFile('picture_format', format) : (await isCut(file)) ? new BadFile('cut_file') : error;
  });
  if (image.width * image.height > MOST_PICTURE_PIXELS) throw new BadFile('large_picture');
  const [width, height] = [image.width, image.height].map((side) => Math.floor(side * scaleToFit(image)));
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d')!;
  context.fillStyle = '#fff';
  context.fillRect(0, 0, width, height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, width, height);
  const texts = await textsOnPage(context.getImageData(0, 0, width, height));
  // A tiny code may be lost in the smaller size, and some browsers give no true pixels of a canvas.
  return texts.length === 0 && ['image/jpeg', 'image/png'].includes(file.type) ? codesIn(file) : texts;
}

/** The first bytes decide. The name counts only if they say nothing. */
async function kindOf(file: File): Promise<'pdf' | 'picture' | 'text'> {
  const start = await file.slice(0, 1024).text();
  if (OWN_CODE.test(readScan(start))) return 'text';
  if (/^\s*%PDF-\d/m.test(start)) return 'pdf';
  if (start.includes('\0') || (await formatOf(file))) return 'picture';
  return file.type === 'application/pdf' ? 'pdf' : file.type.startsWith('image/') ? 'picture' : 'text';
}

/** The hints of a linearized file may name fewer or other pages. OpenPdf in office/pictures/decoders.cc explains how this disables them. */
async function withoutHints(file: Blob): Promise<Uint8Array> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const header = /%PDF-([^]{3})/.exec(String.fromCharCode(...bytes.subarray(0, 1008)));
  if (!header || /[\r\n]/.test(header[1])) throw new BadFile('damaged_file');
  bytes.set(new TextEncoder().encode('%PDF-\nx%'), header.index);
  return bytes;
}

async function openPdf(file: Blob) {
  const [library, worker] = await Promise.all([host.addressOf('pdf.js'), host.addressOf('pdf.worker.js')]);
  const pdf: typeof import('../pdf/library') = await import(library);
  const open = (data: Uint8Array | ArrayBuffer) => pdf.openDocument(data, worker);
  // A viewer that trusts the hints must show no further page.
  const hinted = await open(await file.arrayBuffer());
  const mostShown = hinted.numPages;
  await hinted.loadingTask.destroy();
  const pages = await open(await withoutHints(file));
  if (mostShown <= pages.numPages) return pages;
  await pages.loadingTask.destroy();
  throw new BadFile('damaged_file');
}

/** A picture, a text, and a PDF file that cannot be read count as one page. */
export async function countPages(file: File): Promise<number> {
  const pages = (await kindOf(file).catch(() => undefined)) === 'pdf' ? await openPdf(file).catch(() => undefined) : undefined;
  const count = pages?.numPages ?? 1;
  await pages?.loadingTask.destroy();
  return count;
}

/** One entry for all pages or codes beyond the limit, if there are any. */
function beyondLimit(most: number, all: number, nameOf: (range: string) => string): Paper[] {
  if (all <= most) return [];
  const range = all === most + 1 ? number(all) : `${number(most + 1)}–${number(all)}`;
  return [{ from: nameOf(range), result: unchecked(t('list.beyond_limit', { most: number(most) })), count: all - most }];
}

/** Names the codes of one page or text. Without any, the page itself is the entry. */
export function papersOf(codes: string[], source = '', most = Infinity): Paper[] {
  if (codes.length === 0) return [{ from: source, result: UNREADABLE }];
  const nameOf = (line: string) => (codes.length > 1 ? t('list.from', { file: source, line }) : source);
  const papers = codes.slice(0, most).map((code, i) => {
    const from = nameOf(number(i + 1));
    return code && !isAddress(code) ? { from, code } : { from, result: code ? ADDRESS_ONLY : UNREADABLE };
  });
  return [...papers, ...beyondLimit(most, codes.length, nameOf)];
}

async function drawPage(page: PDFPageProxy): Promise<ImageData> {
  const viewport = page.getViewport({ scale: PDF_PIXELS_PER_POINT * scaleToFit(page.getViewport({ scale: PDF_PIXELS_PER_POINT })) });
  const canvas = Object.assign(document.createElement('canvas'), { width: viewport.width, height: viewport.height });
  const canvasContext = canvas.getContext('2d', { willReadFrequently: true })!;
  await page.render({ canvas, canvasContext, viewport }).promise;
  page.cleanup();
  return canvasContext.getImageData(0, 0, canvas.width, canvas.height);
}

async function papersInPdf(file: File, most: number, onPage: Reading['onPage']): Promise<Paper[]> {
  if (await isCut(file)) throw new BadFile('cut_file');
  const pdf = await openPdf(file);
  try {
    if (pdf.numPages === 0) throw new BadFile('empty_file');
    const nameOf = (page: string) => (pdf.numPages > 1 ? t('list.page', { file: file.name, page }) : file.name);
    const papers: Paper[] = [];
    for (let page = 1; page <= Math.min(pdf.numPages, most); ++page) {
      // A page that cannot be drawn must not hide the verdicts of the others.
      const picture = await pdf.getPage(page).then(drawPage).catch(() => undefined);
      papers.push(...papersOf(picture ? await textsOnPage(picture) : [], nameOf(number(page))));
      onPage?.(page);
    }
    return [...papers, ...beyondLimit(most, pdf.numPages, nameOf)];
  } finally {
    await pdf.loadingTask.destroy();
  }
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

/** A browser that lacks a feature throws JavaScript's own errors. PDF.js passes those of its worker on as `details`. */
function isFaultOfBrowser(error: unknown): boolean {
  const thrown = error instanceof Error && 'details' in error ? error.details : error;
  return /^(Type|Reference|Syntax)Error/.test(String(thrown));
}

/**
 * Reads a PDF, a picture, or a text with a code on each line. Every code, every page without one, and a file that cannot be read get
 * an entry, so the list is never empty. Throws MissingFile.
 */
export async function papersInFile(file: File, { most = MOST_PAGES, onPage }: Reading = {}): Promise<Paper[]> {
  try {
    if (file.size === 0) throw new BadFile('empty_file');
    const hex = hexOf(new Uint8Array(await file.slice(0, TOO_LONG_SEAL).arrayBuffer()));
    if (isIcaoSeal(hex)) return papersOf([hex], file.name);
    const kind = await kindOf(file);
    if (kind === 'pdf') return await papersInPdf(file, most, onPage);
    if (kind === 'text') return papersOf(await codesInText(file), file.name, most);
    const codes = await codesInPicture(file);
    // The reader does not tell a damaged picture from one without a code.
    if (codes.length === 0 && (await isCut(file))) throw new BadFile('cut_file');
    if (codes.length === 0) (await createImageBitmap(file)).close();
    return papersOf(codes, file.name);
  } catch (error) {
    if (error instanceof MissingFile) throw error;
    const { reason, format } = error instanceof BadFile ? error : new BadFile(isFaultOfBrowser(error) ? 'browser_failed' : 'damaged_file');
    return [{ from: file.name, result: unreadable(t(`trouble.${reason}`, { format })) }];
  }
}

/** For a holder, who opens one certificate. Throws what is to be shown if there is no code. */
export function firstCode(papers: Paper[]): string {
  const { code, result } = papers.find((paper) => paper.code) ?? papers[0];
  if (!code) throw new Error(`${why(result)} ${next(result)}`.trim());
  return code;
}
