// Makes a PDF as a scanner does: its page is one picture, in a compression that browsers cannot read themselves.
import { execFileSync } from 'node:child_process';

// Each has a pipeline of Netpbm's programs that begins with a grey picture, and what a PDF says about its output.
const COMPRESSIONS = {
  fax: ['pgmtopbm -threshold | pbmtog3 -nofixedwidth', (width) => `/BitsPerComponent 1/Filter/CCITTFaxDecode/DecodeParms<</Columns ${width}/EndOfLine true>>`],
  'JPEG 2000': ['pamtojpeg2k', () => '/BitsPerComponent 8/Filter/JPXDecode'],
};

/** Returns [name of the compression, the PDF's bytes] for each compression. */
export function scansOf(png) {
  const pipe = (command, input) => execFileSync('sh', ['-c', command], { input, maxBuffer: Infinity });
  const grey = pipe('pngtopam | ppmtopgm | pamdepth -quiet 255', png);
  const [, width, height] = /^P5\s(\d+) (\d+)/.exec(grey.toString('latin1', 0, 30));
  const stream = (entries, data) => `<<${entries}/Length ${data.length}>>\nstream\n${data}\nendstream`;
  return Object.entries(COMPRESSIONS).map(([name, [command, entries]]) => {
    const objects = [
      '<</Type/Catalog/Pages 2 0 R>>',
      '<</Type/Pages/Kids[3 0 R]/Count 1>>',
      `<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 ${Math.round((595 * height) / width)}]/Contents 4 0 R/Resources<</XObject<</Scan 5 0 R>>>>>>`,
      stream('', `595 0 0 ${Math.round((595 * height) / width)} 0 0 cm /Scan Do`),
      stream(`/Subtype/Image/Width ${width}/Height ${height}/ColorSpace/DeviceGray${entries(width)}`, pipe(command, grey).toString('latin1')),
    ];
    let pdf = '%PDF-1.5\n';
    let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`;
    for (const [index, object] of objects.entries()) {
      table += `${String(pdf.length).padStart(10, '0')} 00000 n \n`;
      pdf += `${index + 1} 0 obj\n${object}\nendobj\n`;
    }
    return [name, Buffer.from(`${pdf}${table}trailer\n<</Size ${objects.length + 1}/Root 1 0 R>>\nstartxref\n${pdf.length}\n%%EOF\n`, 'latin1')];
  });
}
