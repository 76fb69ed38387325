// Uploads an evidence file as soon as it is chosen. Submitting the form waits for the upload. If the upload failed, the
// user is asked whether to submit without the file.
import { createPhotoPreview } from './photo-preview.ts';
import { watchButtons } from './send-form.ts';
import { sentBy } from './phone/requests.ts';

interface Settings {
  /** The upload URL. */
  readonly to: string;
  readonly limit: number;
  readonly types: Readonly<Record<string, string>>;
  readonly refusals?: Readonly<Record<string, string>>;
  readonly words: Readonly<Record<'sending' | 'waiting' | 'added' | 'failed' | 'without' | 'tooLarge', string>>;
}

/** Prefers the file extension: some browsers have no MIME type for HEIC, and Windows reports CSV files as Excel. */
function mimeTypeOf({ name, type }: File, types: Settings['types']): string {
  const known = Object.entries(types).find(([ending]) => name.toLowerCase().endsWith(`.${ending}`));
  return known?.[1] ?? (type || 'application/octet-stream');
}

/** Uses XMLHttpRequest because `fetch` cannot report upload progress. */
function startUpload(to: string, file: File, type: string, progress: HTMLProgressElement): XMLHttpRequest {
  const request = new XMLHttpRequest();
  request.open('POST', to);
  request.responseType = 'json';
  request.setRequestHeader('content-type', type);
  request.setRequestHeader('idempotency-key', crypto.getRandomValues(new Uint32Array(4)).join('-'));
  for (const [name, value] of Object.entries(sentBy(document.body.dataset['reader'] ?? '')))
    request.setRequestHeader(name, value);
  progress.value = 0;
  request.upload.addEventListener('progress', ({ loaded }) => (progress.value = loaded / file.size));
  request.send(file);
  return request;
}

function enableAttachmentField(place: HTMLElement, form: HTMLFormElement): void {
  const { to, limit, types, refusals = {}, words } = JSON.parse(place.dataset['attachment'] ?? '') as Settings;
  const field = place.querySelector<HTMLInputElement>('[type=file]');
  const hash = place.querySelector<HTMLInputElement>('[type=hidden]');
  const progress = place.querySelector('progress');
  const status = place.querySelector('p');
  const remove = place.querySelector('button');
  if (!field || !hash || !progress || !status || !remove) return;
  let running: XMLHttpRequest | undefined;
  /** The button whose press is postponed until the upload finishes. */
  let held: HTMLButtonElement | undefined;
  const lastPressed = watchButtons(form);
  let hasFailed = false;
  const showPreview = createPhotoPreview(hash);

  const showStatus = (text: string, isFailure = false): void => {
    hasFailed = isFailure;
    status.textContent = text;
    status.classList.toggle('err', isFailure);
    progress.hidden = !running;
    remove.hidden = !running && hash.value === '';
  };

  const cancelAttachment = (): void => {
    running?.abort();
    running = held = undefined;
    hash.value = '';
    showPreview();
  };

  /**
   * Drops the attachment and shows `text` as an error, if there is one. The file input is emptied so that the same file
   * can be chosen again.
   */
  const resetField = (text: string): void => {
    cancelAttachment();
    field.value = '';
    showStatus(text, text !== '');
  };

  const onUploadFinished = ({ status: code, response }: XMLHttpRequest): void => {
    const answer = response as { readonly name?: string; readonly hash: string } | null;
    if (code === 413) return resetField(words.tooLarge);
    if (code !== 200 || !answer) return resetField(refusals[answer?.name ?? ''] ?? words.failed);
    const pressed = held;
    running = held = undefined;
    hash.value = answer.hash;
    showStatus(words.added);
    pressed?.click();
  };

  field.addEventListener('change', () => {
    const file = field.files?.[0];
    // Some browsers empty the field when the file dialog is cancelled. Keep the current attachment in that case.
    if (!file) return;
    if (file.size > limit) return resetField(words.tooLarge);
    cancelAttachment();
    showPreview(file);
    const request = (running = startUpload(to, file, mimeTypeOf(file, types), progress));
    for (const end of ['load', 'error']) request.addEventListener(end, () => onUploadFinished(request));
    showStatus(words.sending);
  });

  remove.addEventListener('click', () => resetField(''));

  form.addEventListener('submit', (event) => {
    if (running) {
      held = lastPressed();
      showStatus(`${words.sending} ${words.waiting}`);
    } else if (!hasFailed || confirm(words.without)) return;
    event.preventDefault();
    place.closest('details')?.setAttribute('open', '');
    status.scrollIntoView({ block: 'center' });
  });

  // The browser may have restored the uploaded file's hash after the user pressed Back.
  if (hash.value !== '') showStatus(words.added);
  place.hidden = false;
}

const attachment = document.querySelector<HTMLElement>('[data-attachment]');
const around = attachment?.closest('form');
if (attachment && around) enableAttachmentField(attachment, around);
