// Renders a picture, sound or film, or a notice if it is unavailable.
import { mayWrite, mediumPath, type AvailableMedium, type ShownMedium } from '#chronicle/media';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  /** The medium, as returned by `MediaLibrary.find`. */
  readonly shown: ShownMedium | undefined;
  /** Overrides the file's URL. Downloads use this to point to their own copy. */
  readonly src?: string | undefined;
  /** Omits the management link for chroniclers. */
  readonly plain?: boolean;
}

function MediumElement({ shown, src }: { readonly shown: AvailableMedium; readonly src: string }) {
  const { kind, description, width, height } = shown;
  if (kind === 'picture') return <img src={src} alt={description} width={width} height={height} loading="lazy" />;
  return kind === 'sound' ? (
    <audio src={src} controls preload="none" />
  ) : (
    <video src={src} controls playsInline preload="metadata" />
  );
}

export function MediumFigure({ visit, shown, src, plain = src !== undefined }: Props) {
  const words = visit.words.media;
  if (shown?.state !== 'available') return <p class="medium gone">{words[shown?.state ?? 'withheld']}</p>;
  const file = src ?? mediumPath(shown.medium);
  const isRecording = shown.kind !== 'picture';
  const isManaged = !plain && !visit.isPast && mayWrite(visit);
  return (
    <figure class="medium">
      <MediumElement shown={shown} src={file} />
      {(isRecording || isManaged) && (
        <figcaption>
          {isRecording && (
            <p>
              {shown.description}{' '}
              <a href={file} download>
                {words.download}
              </a>
            </p>
          )}
          {isManaged && (
            <a class="no-print" href={`/media/${shown.medium}`}>
              {words.manage[shown.consent]}
            </a>
          )}
        </figcaption>
      )}
    </figure>
  );
}
