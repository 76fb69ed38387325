// Backs up a story draft on this device until the server has saved it. Also inserts quote markers into the text.
import { tryStorage } from './try-storage.ts';

interface StoredDraft {
  readonly values: Record<string, string>;
  readonly isSent: boolean;
}

const PREFIX = `story:${document.body.dataset['reader']}:`;
const KEY = PREFIX + location.pathname;

const loadDraft = (key: string) =>
  tryStorage((storage) => JSON.parse(storage.getItem(key) ?? 'null') as StoredDraft | null);
const removeDraft = (key: string) => tryStorage((storage) => storage.removeItem(key));

function enableDraftBackup(form: HTMLFormElement): void {
  // Also store the version being edited, so that a restored draft cannot overwrite a colleague's later change.
  const fields = [...form.querySelectorAll<HTMLInputElement>('.f, [name="opened-over"]')];
  const saveDraft = (isSent: boolean): void => {
    const kept: StoredDraft = { values: Object.fromEntries(fields.map(({ name, value }) => [name, value])), isSent };
    tryStorage((storage) => storage.setItem(KEY, JSON.stringify(kept)));
  };
  form.addEventListener('input', () => saveDraft(false));
  form.addEventListener('submit', () => saveDraft(true));

  const { values = {} } = loadDraft(KEY) ?? {};
  const differs = fields.some(
    ({ name, type, defaultValue }) => type !== 'hidden' && (values[name] ?? defaultValue) !== defaultValue,
  );
  const notice = form.querySelector<HTMLElement>('[data-restored]');
  // A rejected form already holds the typed text, so there is nothing to restore.
  if (document.getElementById('mend')) saveDraft(false);
  else if (differs && notice) {
    for (const field of fields) field.value = values[field.name] ?? field.value;
    if (values['claim.by'] || values['claim.text']) form.querySelector('details')?.setAttribute('open', '');
    notice.hidden = false;
    notice.querySelector('button')?.addEventListener('click', () => {
      removeDraft(KEY);
      location.replace(location.pathname);
    });
  }

  const text = form.querySelector('textarea');
  if (!text) return;
  text.setSelectionRange(text.value.length, text.value.length);
  for (const button of form.querySelectorAll<HTMLButtonElement>('[data-insert]')) {
    button.hidden = false;
    button.addEventListener('click', () => {
      text.setRangeText(button.dataset['insert'] ?? '', text.selectionEnd, text.selectionEnd, 'end');
      text.focus();
      saveDraft(false);
    });
  }
}

const editor = document.querySelector<HTMLFormElement>('form[data-keep]');
if (editor) enableDraftBackup(editor);

if (new URLSearchParams(location.search).has('saved')) {
  for (const key of [`${PREFIX}/stories/new`, KEY.replace(/draft$/, 'edit')])
    if (loadDraft(key)?.isSent) removeDraft(key);
  history.replaceState(null, '', location.pathname);
}
