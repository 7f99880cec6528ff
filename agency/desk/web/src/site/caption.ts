// Words under the picture of a code.

const LINES_PER_WIDTH = 20;

/** A longer line gets smaller letters. */
export async function withCaption(picture: Blob, lines: string[]): Promise<Blob> {
  const code = await createImageBitmap(picture);
  const { width } = code;
  const lineHeight = Math.round(width / LINES_PER_WIDTH);
  const canvas = Object.assign(document.createElement('canvas'), { width, height: code.height + (lines.length + 1) * lineHeight });
  const context = canvas.getContext('2d')!;
  context.fillStyle = '#fff';
  context.fillRect(0, 0, width, canvas.height);
  context.drawImage(code, 0, 0);
  context.fillStyle = '#000';
  context.textAlign = 'center';
  lines.forEach((line, i) => {
    const setSize = (pixels: number) => (context.font = `${pixels}px ${getComputedStyle(document.body).fontFamily}`);
    const size = 0.75 * lineHeight;
    setSize(size);
    setSize(size * Math.min(1, (width - 2 * lineHeight) / context.measureText(line).width));
    context.direction = document.dir === 'rtl' && !line.startsWith('http') ? 'rtl' : 'ltr';
    context.fillText(line, width / 2, code.height + (i + 1) * lineHeight);
  });
  return new Promise((resolve) => canvas.toBlob((made) => resolve(made!), 'image/png'));
}
