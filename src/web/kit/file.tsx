// File upload fields. They state the size limit, and their scripts check it before anything is sent.
import type { ComponentProps } from 'preact';
import { EVIDENCE_TYPE_BY_EXTENSION } from '#community';
import { assetPath } from '#http';
import type { Visit } from '../visit.ts';
import { Field } from './form.tsx';

const KIB = 1024;

/** Formats a size in kB or MB. It rounds down, so that a file as large as a displayed limit always fits. */
export function formatFileSize({ say }: Visit, bytes: number): string {
  const [unit, name] = bytes < KIB * KIB ? [KIB, 'kB'] : [KIB * KIB, 'MB'];
  return `${say.number(Math.max(1, Math.floor(bytes / unit)))} ${name}`;
}

/** A file input whose file is submitted together with the form. `limit` is in bytes. */
export function FileField({ limit, hint, ...field }: ComponentProps<typeof Field> & { readonly limit: number }) {
  const { largest, tooLarge } = field.visit.words.form.file;
  const size = formatFileSize(field.visit, limit);
  return (
    <>
      <Field
        {...field}
        type="file"
        hint={hint ? `${hint} ${largest({ size })}` : largest({ size })}
        data-limit={limit}
        data-too-large={tooLarge({ size })}
      />
      <script type="module" src={assetPath('file-size.island.js')} />
    </>
  );
}

interface AttachmentProps {
  readonly visit: Visit;
  readonly label: string;
  /** If set, the field asks for a photo, using a large button with this label. */
  readonly camera?: string;
  readonly required?: boolean;
  /** The upload URL. */
  readonly to?: string;
  /** The name of the hidden form field that receives the uploaded file's hash. */
  readonly name?: string;
  readonly hint?: string;
  readonly accept?: string;
  /** The largest file allowed, in bytes. */
  readonly limit?: number;
  /** The messages to show if the upload is rejected, by rejection name. */
  readonly refusals?: Readonly<Record<string, string>>;
}

/**
 * A field for attaching evidence. A script uploads the file as soon as it is chosen, and the form submits only its
 * hash, as `evidence[]`. So the file is not lost if the form is rejected. On a bad connection, the user can also send
 * the form without it.
 */
export function EvidenceUploadField({ visit, label, camera, required, to = '/evidence', ...rest }: AttachmentProps) {
  const { name = 'evidence[]', hint, accept = camera && 'image/*', limit = visit.evidenceLimit, refusals } = rest;
  const words = visit.words.form.file;
  const size = formatFileSize(visit, limit);
  const kept = visit.refused?.typed.get(name);
  const { sending, waiting, added, failed, without } = words;
  const settings = {
    to,
    limit,
    refusals,
    types: EVIDENCE_TYPE_BY_EXTENSION,
    words: { sending, waiting, added, failed, without, tooLarge: words.tooLarge({ size }) },
  };
  return (
    <>
      <noscript>
        <p class="soft">{words.needsScript}</p>
      </noscript>
      <div class={camera ? 'yours attachment' : 'field attachment'} data-attachment={JSON.stringify(settings)} hidden>
        <label for="evidence">{label}</label>
        <span class="hint" id="evidence-hint">
          {words.largest({ size })} {hint ?? words.sentAtOnce}
        </span>
        <input
          id="evidence"
          type="file"
          class={camera ? 'unseen' : 'f'}
          accept={accept}
          required={required && !kept}
          aria-describedby="evidence-hint"
        />
        {camera && (
          <label class="btn wide tall" for="evidence">
            {camera}
          </label>
        )}
        <input type="hidden" name={name} value={kept ?? ''} />
        <progress aria-label={sending} hidden />
        <p role="status">{kept && added}</p>
        <button type="button" class="as-link" hidden={!kept}>
          {words.remove}
        </button>
        <script type="module" src={assetPath('attachment.island.js')} />
      </div>
    </>
  );
}
