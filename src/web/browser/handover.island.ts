// Names the rule that would refuse a sale or an offer, as soon as the recipient is chosen.
import { watchHandover } from './foreseen.ts';

const notice = document.getElementById('foreseen');
const form = notice?.closest('form');
if (notice && form) {
  const changed = watchHandover(notice, form.dataset['foreseen'] ?? form.action);
  const check = () => changed(Object.fromEntries(new FormData(form)));
  for (const event of ['input', 'change']) form.addEventListener(event, check);
  // A refused form already says why.
  if (!document.getElementById('mend')) check();
}
