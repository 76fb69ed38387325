// Seals a ballot before it is sent: what was chosen never leaves the browser in the clear.
import { choiceIn } from '#governance/voting/pages/choice.ts';
import { seal, type Sealing, type Whose } from './seal.ts';

const form = document.querySelector<HTMLFormElement>('form[data-sealing]');
const button = form?.querySelector<HTMLButtonElement>('button');

/** Fields that say what was chosen, and none of which may be sent. */
const CHOSEN = 'input[name="choice"], input[name="method"], input[name="approved[]"], select[name^="rank."]';

async function sealed(of: HTMLFormElement): Promise<string> {
  const fields = new FormData(of);
  const text = (name: string): string | undefined => fields.get(name)?.toString();
  const rank = Object.fromEntries(
    [...fields]
      .filter(([name]) => name.startsWith('rank.'))
      .map(([name, place]) => [name.slice('rank.'.length), String(place)]),
  );
  const { sealing, whose } = JSON.parse(of.dataset['sealing'] ?? '') as {
    readonly sealing: Sealing;
    readonly whose: Whose;
  };
  return seal(
    sealing,
    whose,
    choiceIn({
      choice: text('choice'),
      method: text('method'),
      approved: fields.getAll('approved[]').map(String),
      rank,
    }),
  );
}

/** The fields come back once the form is on its way: who returns to this page can vote anew. */
function send(by: HTMLFormElement, choice: string): void {
  const chosen = by.querySelectorAll<HTMLInputElement>(CHOSEN);
  const hidden = Object.assign(document.createElement('input'), { type: 'hidden', name: 'choice', value: choice });
  for (const field of chosen) field.disabled = true;
  by.append(hidden);
  by.submit();
  hidden.remove();
  for (const field of chosen) field.disabled = false;
}

function sayCannot(isSaid: boolean): void {
  const why = form?.querySelector<HTMLElement>('[data-cannot]');
  if (why) why.hidden = !isSaid;
}

// Browsers encrypt on HTTPS, and on the machine itself.
if (form && button && 'subtle' in crypto) {
  button.disabled = false;
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    sayCannot(false);
    // After a failure the button still works, so that the voter can try again.
    void sealed(form)
      .then((choice) => send(form, choice))
      .catch(() => sayCannot(true));
  });
} else sayCannot(true);
