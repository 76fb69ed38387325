// Seals a ballot before it is sent, so that the voter's choice never leaves the browser unencrypted.
import { encodeChoice } from '../kit/choice.ts';
import { seal, type Sealing, type BallotContext } from './seal.ts';

const form = document.querySelector<HTMLFormElement>('form[data-sealing]');
const button = form?.querySelector<HTMLButtonElement>('button');

/** The fields that reveal the voter's choice. They must never be submitted. */
const CHOICE_FIELDS = 'input[name="choice"], input[name="method"], input[name="approved[]"], select[name^="rank."]';

async function sealFormChoice(ballotForm: HTMLFormElement): Promise<string> {
  const fields = new FormData(ballotForm);
  const readField = (name: string): string | undefined => fields.get(name)?.toString();
  const rank = Object.fromEntries(
    [...fields]
      .filter(([name]) => name.startsWith('rank.'))
      .map(([name, place]) => [name.slice('rank.'.length), String(place)]),
  );
  const { sealing, whose } = JSON.parse(ballotForm.dataset['sealing'] ?? '') as {
    readonly sealing: Sealing;
    readonly whose: BallotContext;
  };
  return seal(
    sealing,
    whose,
    encodeChoice({
      choice: readField('choice'),
      method: readField('method'),
      approved: fields.getAll('approved[]').map(String),
      rank,
    }),
  );
}

/** Submits only the sealed choice, then re-enables the fields so that a voter who comes back can vote again. */
function submitSealedChoice(ballotForm: HTMLFormElement, choice: string): void {
  const chosen = ballotForm.querySelectorAll<HTMLInputElement>(CHOICE_FIELDS);
  const hidden = Object.assign(document.createElement('input'), { type: 'hidden', name: 'choice', value: choice });
  for (const field of chosen) field.disabled = true;
  ballotForm.append(hidden);
  ballotForm.submit();
  hidden.remove();
  for (const field of chosen) field.disabled = false;
}

function toggleSealingError(isVisible: boolean): void {
  const why = form?.querySelector<HTMLElement>('[data-cannot]');
  if (why) why.hidden = !isVisible;
}

// Web Crypto is only available over HTTPS and on localhost.
if (form && button && 'subtle' in crypto) {
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    toggleSealingError(false);
    // After a failure the button still works, so that the voter can try again.
    void sealFormChoice(form)
      .then((choice) => submitSealedChoice(form, choice))
      .catch(() => toggleSealingError(true));
  });
  // Until here the button is disabled and the page says why, so a script that fails cannot let a readable choice out.
  button.disabled = false;
  toggleSealingError(false);
}
