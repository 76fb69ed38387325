// A link to be handed to somebody: as a QR code for who stands beside, as a text for who does not.
import { Qr } from '#web/kit/qr.tsx';
import type { Visit } from '#web/visit.ts';
import { isHereAlone } from './reach.ts';

interface LinkProps {
  readonly visit: Visit;
  readonly url: string;
  /** Of the code, for who does not see it. */
  readonly label: string;
  /** Subject of a letter with the link in it; without one, it is not for sending. */
  readonly subject?: string;
  /** What to do with it. */
  readonly how?: string;
}

/** Where the code is to be scanned: whether a phone can open it, and what to do if not. */
export function Reach({ visit, url }: Pick<LinkProps, 'visit' | 'url'>) {
  const { link } = visit.words.joining;
  if (!isHereAlone(new URL(url).origin)) return null;
  return (
    <div class="wrong no-print">
      <p>
        <b>{link.hereAlone}</b>
      </p>
      <p>
        {link.hereAloneWhy} {link.online('docs/online.md')}
      </p>
    </div>
  );
}

/** For who copies it by hand. */
export const AsText = ({ visit, url }: Pick<LinkProps, 'visit' | 'url'>) => (
  <details>
    <summary>{visit.words.joining.link.read}</summary>
    <p class="address">{url}</p>
  </details>
);

export function LinkToHand({ visit, url, label, subject, how }: LinkProps) {
  const { link } = visit.words.joining;
  return (
    <div class="hand">
      <Reach visit={visit} url={url} />
      {how !== undefined && <p>{how}</p>}
      <Qr text={url} label={label} />
      {subject !== undefined && (
        <a
          class="btn wide"
          href={`mailto:?subject=${encodeURIComponent(subject)}&body=${encodeURIComponent(url)}`}
          data-share={url}
          data-copied={link.copied}
        >
          {link.send}
        </a>
      )}
      <AsText visit={visit} url={url} />
    </div>
  );
}
