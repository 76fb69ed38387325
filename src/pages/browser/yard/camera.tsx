// Reads a lot's label with the camera, in browsers that can read QR codes.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Voice } from '../../materials/intake/screens/index.ts';

declare const BarcodeDetector: new (options: { formats: string[] }) => { detect(video: HTMLVideoElement): Promise<{ rawValue: string }[]> };

/** Between two looks, ms. */
const PAUSE = 150;

/** @returns the lot's id; undefined if the keeper has left the screen */
async function scan(video: HTMLVideoElement): Promise<string | undefined> {
  const detector = new BarcodeDetector({ formats: ['qr_code'] });
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } });
  try {
    video.srcObject = stream;
    await video.play();
    while (video.isConnected) {
      const codes = await detector.detect(video);
      const [lot] = codes.flatMap(({ rawValue }) => /\/lots\/([0-9a-f-]{36})/.exec(rawValue)?.[1] ?? []);
      if (lot && video.isConnected) return lot;
      await new Promise((resolve) => setTimeout(resolve, PAUSE));
    }
    return undefined;
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

export function Camera({ say: { words }, found }: { readonly say: Voice; readonly found: (lot: string) => void }) {
  const video = useRef<HTMLVideoElement>(null);
  const [works, setWorks] = useState('BarcodeDetector' in window);
  useEffect(() => {
    if (video.current) scan(video.current).then((lot) => lot && found(lot), () => setWorks(false));
  }, []);
  return <>{works && <video ref={video} muted playsInline aria-hidden="true" />}<p class="yard-note">{works ? words.scan.aim : words.scan.noCamera}</p></>;
}
