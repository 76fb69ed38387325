// The fields for a PIN. They are masked text, because a browser would offer to save a password, and then fill it in for
// the next person.
import type { PhoneUser } from '#http';
import type { Visit } from '../visit.ts';
import { Field } from './form.tsx';

const PIN = { class: 'f pin', inputmode: 'numeric', autocomplete: 'off', required: true } as const;

interface Props {
  readonly user: PhoneUser;
  readonly label: string;
  readonly autofocus?: boolean;
}

export const PinField = ({ user, label, autofocus }: Props) => (
  <label class="field">
    {label}
    <input {...PIN} name="pin" autofocus={autofocus} />
    <input type="hidden" name="pin-round" value={user.pinRound} />
  </label>
);

export function NewPinFields({ visit }: { readonly visit: Visit }) {
  const { label, hint, again } = visit.words.phone.newPin;
  return (
    <>
      <Field {...PIN} visit={visit} name="new-pin" label={label} hint={hint} />
      <Field {...PIN} visit={visit} name="new-pin-again" label={again} />
    </>
  );
}
