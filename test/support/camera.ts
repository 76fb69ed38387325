// A camera for browser tests: it films a QR code on grey paper, slightly out of focus.
import type { Page } from 'playwright-core';

export interface Pose {
  /** Pixels per module, in a picture of 1280 × 720. */
  readonly scale?: number;
  /** Radians. */
  readonly turn?: number;
  readonly skew?: number;
}

/** Holds the first QR code in `html` in front of the camera. The page's latest stream is `window.filmed`. */
export async function holdUp(page: Page, html: string, { scale = 8, turn = 0, skew = 0 }: Pose = {}): Promise<void> {
  const [, strokes] = /<svg class="qr".*?<path d="([^"]+)"/.exec(html) ?? [];
  if (!strokes) throw new Error('there is no QR code to hold up');
  await page.evaluate(`{
    const pen = (window.scene ??= Object.assign(document.createElement('canvas'), { width: 1280, height: 720 })).getContext('2d');
    pen.reset();
    pen.fillStyle = '#bbb';
    pen.fillRect(0, 0, 1280, 720);
    Object.assign(pen, { strokeStyle: '#333', filter: 'blur(0.8px)' });
    pen.translate(640, 360);
    pen.rotate(${turn});
    pen.transform(${scale}, 0, ${scale * skew}, ${scale * (1 - skew)}, ${-18 * scale}, ${-18 * scale});
    pen.stroke(new Path2D('${strokes}'));
    pen.resetTransform();
    // A canvas sends a frame only when it is drawn on.
    window.shutter ??= setInterval(() => pen.clearRect(0, 0, 1, 1), 200);
    void (navigator.mediaDevices.getUserMedia = async () => (window.filmed = scene.captureStream()));
  }`);
}
