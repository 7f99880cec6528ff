// The portrait on a chip. The program says only where it lies in the file that this page holds. It is drawn on a canvas, so it
// gets no address that a cache or the history could keep.
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../words';

/** `chip.picture` of the program's answer. */
export interface Picture {
  media_type: 'image/jpeg' | 'image/jp2';
  width: number;
  height: number;
  offset: number;
  length: number;
  confirmed: boolean;
}

const DECODING_MS = 15_000;

async function decodeJpeg2000(bytes: Uint8Array, { width, height }: Picture): Promise<ImageData> {
  const worker = new Worker('/jpeg2000.worker.js', { type: 'module' });
  const samples = await new Promise<Uint8ClampedArray | null>((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = () => resolve(null);
    setTimeout(resolve, DECODING_MS, null);
    worker.postMessage(bytes);
  });
  worker.terminate();
  const image = new ImageData(width, height);
  const step = (samples?.length ?? 0) / (width * height);
  if (!samples || ![1, 2, 3, 4].includes(step)) throw new Error('the picture cannot be decoded');
  const colour = step < 3 ? 0 : 1; // grey has one sample for all three colours
  for (let from = 0, to = 0; from < samples.length; from += step, to += 4) {
    image.data.set([samples[from], samples[from + colour], samples[from + 2 * colour], 255], to);
  }
  return image;
}

async function decode(file: Uint8Array, picture: Picture): Promise<ImageBitmap> {
  const bytes = file.slice(picture.offset, picture.offset + picture.length);
  return createImageBitmap(picture.media_type === 'image/jpeg' ? new Blob([bytes]) : await decodeJpeg2000(bytes, picture));
}

/** `file` is the DTC or data group 2. Without `picture`, it says that the chip has one that cannot be shown. */
export function Portrait({ file, picture }: { file: Uint8Array; picture?: Picture }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const [state, setState] = useState<'decoding' | 'drawn' | 'failed'>('decoding');
  useEffect(() => {
    if (!picture) return;
    const draw = (bitmap: ImageBitmap) => {
      canvas.current?.getContext('2d')?.drawImage(bitmap, 0, 0, picture.width, picture.height);
      bitmap.close();
      setState('drawn');
    };
    decode(file, picture).then(draw, () => setState('failed'));
  }, [file, picture]);
  if (!picture || state === 'failed') return <p>{t('chip.picture_failed')}</p>;
  return (
    <figure class={picture.confirmed ? 'portrait' : 'portrait unconfirmed'} aria-busy={state === 'decoding'}>
      <canvas ref={canvas} width={picture.width} height={picture.height} role="img" aria-label={t('chip.portrait')} />
      <figcaption>{t(picture.confirmed ? 'chip.picture_confirmed' : 'chip.picture_unconfirmed')}</figcaption>
    </figure>
  );
}
