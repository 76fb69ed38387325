// Keeps what somebody was typing when the phone was locked, and puts it back when they open the form again in this tab.
import { tryStorage } from '../try-storage.ts';
import { isBallotForm } from './ballot-form.ts';

type Typed = readonly (readonly [name: string, value: string])[];

const edited = new Set<HTMLFormElement>();

const fieldsOf = (form: HTMLFormElement) => [...form.querySelectorAll<HTMLInputElement>('[name]:not(button)')];
const isTicked = ({ type }: HTMLInputElement): boolean => type === 'radio' || type === 'checkbox';

/** The version that was being edited is kept too, so that the text cannot overwrite a colleague's later change. */
const isKept = (field: HTMLInputElement): boolean =>
  field.name === 'opened-over' || !field.matches('[type=hidden], [type=file], .pin');

/** Forms with the same action, such as replies to comments, differ in their hidden fields. */
function keyOf(form: HTMLFormElement): string {
  const hidden = fieldsOf(form).filter(
    ({ type, name }) => type === 'hidden' && !['idempotency-key', 'opened-over', 'sent-by'].includes(name),
  );
  return [
    'typed',
    document.body.dataset['reader'],
    form.getAttribute('action'),
    ...hidden.map(({ defaultValue }) => defaultValue),
  ].join(' ');
}

export function noteEdit({ target }: Event): void {
  const { form } = target as HTMLInputElement;
  if (form?.getAttribute('method') === 'post') edited.add(form);
}

export function keepTyped(): void {
  for (const form of edited) {
    const typed: Typed = fieldsOf(form)
      .filter((field) => isKept(field) && (field.checked || !isTicked(field)))
      .map(({ name, value }) => [name, value]);
    if (form.isConnected && !isBallotForm(form.getAttribute('action') ?? '', typed))
      tryStorage(() => sessionStorage.setItem(keyOf(form), JSON.stringify(typed)));
  }
}

export function restoreTyped(): void {
  for (const form of document.forms) {
    const json = tryStorage(() => sessionStorage.getItem(keyOf(form)));
    if (!json) continue;
    sessionStorage.removeItem(keyOf(form));
    const typed = [...(JSON.parse(json) as Typed)];
    for (const field of fieldsOf(form).filter(isKept)) {
      const index = typed.findIndex(
        ([name, value]) => name === field.name && (!isTicked(field) || value === field.value),
      );
      const [kept] = index < 0 ? [] : typed.splice(index, 1);
      if (isTicked(field)) field.checked = kept !== undefined;
      else if (kept) field.value = kept[1];
    }
    form.closest('details')?.setAttribute('open', '');
    edited.add(form);
  }
}
