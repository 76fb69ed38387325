// Reads QR codes with the camera, in the yard and at a gate.
import type * as QrReader from './qr-reader.island.ts';

/** No page's HTML lists this script. The camera loads it on demand. */
export const QR_READER = 'qr-reader.island.js';

const SCAN_INTERVAL_MS = 150;

/** Browsers default to 640 × 480, which is too coarse for a label at arm's length. */
const REAR_CAMERA = { facingMode: 'environment', width: 1920, height: 1080 };

export type CameraFailure = 'denied' | 'noCamera' | 'notLoaded';

export const toCameraFailure = (error: unknown): CameraFailure =>
  error instanceof DOMException && error.name === 'NotAllowedError' ? 'denied' : 'noCamera';

/** Calls `onCode` for every QR code in view, until the video element is removed from the page. */
export async function scanQrCodes(
  video: HTMLVideoElement,
  onCode: (code: string) => void,
): Promise<CameraFailure | undefined> {
  const reader: typeof QrReader | undefined = await import(new URL(QR_READER, import.meta.url).href).catch(
    () => undefined,
  );
  if (!reader) return 'notLoaded';
  if (!video.isConnected) return undefined;
  const stream = await navigator.mediaDevices.getUserMedia({ video: REAR_CAMERA });
  try {
    video.srcObject = stream;
    await video.play();
    while (video.isConnected) {
      if (!stream.active) return 'noCamera';
      const code = reader.readQrCode(video);
      if (code) onCode(code);
      await new Promise((resolve) => setTimeout(resolve, SCAN_INTERVAL_MS));
    }
    return undefined;
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}
