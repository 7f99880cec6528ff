import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../words';
import { isAddress } from '../reader/symbols';
import { codesIn } from './codes';
import { MissingFile } from './host';

const PAUSE_MS = 150;

/** Shows what the camera sees until it has seen a code that is no address. */
export function Camera({ onCode }: { onCode: (code: string) => void }) {
  const video = useRef<HTMLVideoElement>(null);
  const [failed, setFailed] = useState<Error>();
  const [sawAddress, setSawAddress] = useState(false);

  // The clean-up of useEffect waits for the next paint, and a late code could replace the answer about another paper.
  useLayoutEffect(() => {
    let stream: MediaStream | undefined;
    let over = false;
    const look = async () => {
      const canvas = document.createElement('canvas');
      const context = canvas.getContext('2d', { willReadFrequently: true })!;
      while (!over) {
        const { videoWidth, videoHeight } = video.current!;
        if (videoWidth > 0) {
          canvas.width = videoWidth;
          canvas.height = videoHeight;
          context.drawImage(video.current!, 0, 0);
          const [code] = await codesIn(context.getImageData(0, 0, videoWidth, videoHeight));
          if (code && isAddress(code)) setSawAddress(true);
          else if (code && !over) return onCode(code);
        }
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      }
    };
    // A certificate's code has many small squares, so the picture must be large.
    navigator.mediaDevices
      .getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1920 }, height: { ideal: 1080 } } })
      .then(async (opened) => {
        stream = opened;
        if (over) return stream.getTracks().forEach((track) => track.stop());
        video.current!.srcObject = stream;
        await video.current!.play();
        await look();
      })
      .catch((error) => over || setFailed(error));
    return () => {
      over = true;
      stream?.getTracks().forEach((track) => track.stop());
    };
  }, []);

  return (
    <div class="camera">
      {failed ? (
        <p role="alert">{t(failed instanceof MissingFile ? (failed.reason === 'old_browser' ? 'trouble.old_browser' : 'trouble.missing_file') : 'check.no_camera')}</p>
      ) : (
        <video ref={video} muted playsInline aria-label={t('check.camera_sees')} />
      )}
      {sawAddress && (
        <p class="trouble later" role="alert">
          {t('reason.address_only')} {t('next.address_only')}
        </p>
      )}
    </div>
  );
}
