// Reads a lot's label with the camera.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { YardFormats } from '#web/pages/custody/intake/screens';
import { toCameraFailure, scanQrCodes, type CameraFailure } from '#web/browser/scanner.ts';

export function LotLabelScanner({
  say: {
    words: { scan: words },
  },
  found,
}: {
  readonly say: YardFormats;
  readonly found: (lot: string) => void;
}) {
  const video = useRef<HTMLVideoElement>(null);
  const [failure, setFailure] = useState<CameraFailure>();
  const [otherCode, setOtherCode] = useState('');
  function onCodeScanned(code: string): void {
    const lot = /\/lots\/([0-9a-f-]{36})/.exec(code)?.[1];
    if (lot) found(lot);
    else setOtherCode(code);
  }
  useEffect(() => {
    if (video.current) void scanQrCodes(video.current, onCodeScanned).catch(toCameraFailure).then(setFailure);
  }, []);
  const container = /\/containers\/[0-9a-f-]{36}/.exec(otherCode)?.[0];
  const note = container ? <a href={container}>{words.container}</a> : words[otherCode ? 'foreign' : 'aim'];
  return (
    <>
      {!failure && <video ref={video} muted playsInline aria-hidden="true" />}
      <p class="yard-note" role="status">
        {failure ? words[failure] : note}
      </p>
    </>
  );
}
