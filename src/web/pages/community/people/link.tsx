// Shares a link: as a QR code for somebody nearby, and as text for somebody who is not.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import type { Visit } from '#web/visit.ts';
import { isLocalOrigin } from './shareable-origin.ts';

interface LinkProps {
  readonly visit: Visit;
  readonly url: string;
  /** The QR code's alternative text, for screen readers. */
  readonly label: string;
  /** The subject of an email containing the link. Without a subject, there is no button to send the link. */
  readonly subject?: string;
  /** Instructions shown above the QR code. */
  readonly how?: string;
}

/** The link without its origin, which may not be the one that this browser uses. */
export const pathOfLink = (url: string): string => url.slice(new URL(url).origin.length);

/** Warns if the link works only on this computer, so that a phone could not open it, and says what to do. */
export function LocalOnlyWarning({ visit, url }: Pick<LinkProps, 'visit' | 'url'>) {
  const { link } = visit.words.joining;
  if (!isLocalOrigin(new URL(url).origin)) return null;
  return (
    <div class="wrong no-print">
      <p>
        <b>{link.hereAlone}</b>
      </p>
      <p>
        {link.hereAloneWhy} {link.online({ file: 'docs/online.md' })}
      </p>
    </div>
  );
}

/** Shows the link as text, for copying by hand. */
export const LinkAsText = ({ visit, url }: Pick<LinkProps, 'visit' | 'url'>) => (
  <details>
    <summary>{visit.words.joining.link.read}</summary>
    <p class="address">{url}</p>
  </details>
);

export function ShareableLink({ visit, url, label, subject, how }: LinkProps) {
  const { link } = visit.words.joining;
  return (
    <div class="hand">
      <LocalOnlyWarning visit={visit} url={url} />
      {how !== undefined && <p>{how}</p>}
      <QrCode text={url} label={label} />
      {subject !== undefined && (
        <ButtonLink
          wide
          href={`mailto:?subject=${encodeURIComponent(subject)}&body=${encodeURIComponent(url)}`}
          data-share={url}
          data-subject={subject}
          data-copied={link.copied}
        >
          {link.send}
        </ButtonLink>
      )}
      <LinkAsText visit={visit} url={url} />
    </div>
  );
}
