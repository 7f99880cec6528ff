// A simulated camera. The browser reads the video anew each time that a page turns the camera on.
import { readFileSync, writeFileSync } from 'node:fs';
import { open } from './browser.mjs';

/** The lower half of a sheet, a little turned, as a hand holds it. */
const IN_A_HAND = 'bottom:-60px;width:1500px;transform:rotate(2deg)';

/** A photograph of a PNG or SVG file that `style` places. It is also a video of one picture. */
export async function film(picture, video, style = IN_A_HAND) {
  const page = await open('about:blank', { viewport: { width: 1920, height: 1080 } });
  const url = `data:image/${picture.endsWith('.svg') ? 'svg+xml' : 'png'};base64,${readFileSync(picture, 'base64')}`;
  await page.setContent(`<body style="margin:0;background:#777;overflow:hidden"><img src="${url}" style="position:absolute;${style}">`);
  writeFileSync(video, await page.screenshot({ type: 'jpeg', quality: 80 }));
  await page.close();
}

/** The settings for `open`. */
export const withCamera = (video) => ({
  args: ['--use-fake-device-for-media-stream', '--use-fake-ui-for-media-stream', `--use-file-for-fake-video-capture=${video}`],
  permissions: ['camera'],
});
