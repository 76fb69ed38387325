// The form fields for attaching a picture, a sound or a film. The `MediumForms` service reads what they submit.
import { publicityOf } from '#community';
import { CONSENTS, mediumSizeLimit, mediaRejections } from '#chronicle/media';
import { refusalText } from '#web/refused.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, Radios } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';

/** Listing the types explicitly makes an iPhone send a JPEG instead of a HEIC. */
const PICTURES = 'image/jpeg,image/png,image/webp';

/** The field labels for `<ErrorSummary>`. */
export function mediumFieldLabels({ words: { media } }: Visit): Record<string, string> {
  const { description, consent } = media.describe.fields;
  return { 'medium.description': description.label, 'medium.consent': consent.label };
}

interface Props {
  readonly visit: Visit;
  /** Asks for a photo only, with a large button. */
  readonly camera?: boolean;
  readonly required?: boolean;
}

export function MediumFields({ visit, camera = false, required = false }: Props) {
  const words = visit.words.media;
  if (!publicityOf(visit.community).pictures)
    return (
      <p class="soft">
        {words.notAllowed} <a href="/charter#publicity">{words.seeRule}</a>
      </p>
    );
  const { description, consent } = words.describe.fields;
  const refusals = Object.values(mediaRejections).map((reject) => reject());
  return (
    <div class="medium-fields">
      <EvidenceUploadField
        visit={visit}
        name="medium.file"
        to="/media"
        label={camera ? words.photo : words.file}
        hint={camera ? words.photoHint : words.fileHint}
        accept={camera ? PICTURES : `${PICTURES},audio/*,video/*`}
        limit={mediumSizeLimit(visit.evidenceLimit)}
        refusals={Object.fromEntries(refusals.map((one) => [one.name, refusalText(visit, one)]))}
        required={required}
        {...(camera && { camera: words.addPhoto })}
      />
      <div class="about">
        <Field visit={visit} name="medium.description" {...description} publicWhen="picture" rows={2} />
        <Radios
          visit={visit}
          name="medium.consent"
          label={consent.label}
          hint={consent.hint}
          options={CONSENTS.map((one) => [one, consent.options[one]])}
        />
      </div>
    </div>
  );
}
