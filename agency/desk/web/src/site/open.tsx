import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAttempt } from '../parts/attempt';
import { Camera } from '../parts/camera';
import { codesInFile } from '../parts/codes';
import { Trouble } from '../parts/trouble';
import { number, t } from '../words';

const MOST_MEGABYTES = 50;

async function codesOf(file: File): Promise<string[]> {
  if (file.size > MOST_MEGABYTES * 1e6) throw new Error(t('site.too_large', { most: number(MOST_MEGABYTES) }));
  return codesInFile(file);
}

/** Takes a paper from the camera or a file. `onCodes` gets none if the file has none, and may throw what is to be shown. */
export function Open({ children, onCodes }: { children: ComponentChildren; onCodes: (codes: string[]) => void }) {
  const [camera, setCamera] = useState(false);
  const { busy, error, setError, attempt } = useAttempt();
  const take = (codes: () => Promise<string[]>) => (setCamera(false), attempt(async () => onCodes(await codes())));
  const takeFile = (file?: File) => file && take(() => codesOf(file));
  return (
    <section
      class="ask"
      aria-busy={busy}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => (event.preventDefault(), takeFile(event.dataTransfer?.files[0]))}
    >
      {children}
      {camera && <Camera onCode={(code) => take(async () => [code])} />}
      {error && <Trouble error={error} />}
      <div class="choices">
        {navigator.mediaDevices && (
          <button type="button" class={camera ? 'quiet' : ''} onClick={() => (setError(undefined), setCamera(!camera))}>
            {t(camera ? 'close' : 'check.camera')}
          </button>
        )}
        <label class={navigator.mediaDevices ? 'button quiet' : 'button'}>
          {t('check.file')}
          <input
            type="file"
            accept="image/*,.pdf,.txt,.json"
            disabled={busy}
            onChange={({ currentTarget: input }) => (takeFile(input.files?.[0]), (input.value = ''))}
          />
        </label>
      </div>
      <p class="hint" role="status">
        {t(busy ? 'show.busy' : 'site.private')}
      </p>
    </section>
  );
}
