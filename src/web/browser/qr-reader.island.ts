// Reads QR codes from a camera. It is a separate script, so that the yard app opens without waiting for it.
import { decodeQR } from 'qr/decode.js';

const canvas = document.createElement('canvas');
const context = canvas.getContext('2d', { willReadFrequently: true });

/** Scans only the central square of the frame, which is the part shown on screen. */
export function readQrCode(video: HTMLVideoElement): string | undefined {
  const { videoWidth: width, videoHeight: height } = video;
  const side = Math.min(width, height);
  if (!context || side === 0) return undefined;
  canvas.width = canvas.height = side;
  context.drawImage(video, (side - width) / 2, (side - height) / 2);
  const picture = context.getImageData(0, 0, side, side);
  try {
    return decodeQR(picture, { effort: Infinity, timeLimit: 50 });
  } catch {
    // The library throws whenever a picture has no readable code.
    return undefined;
  }
}
