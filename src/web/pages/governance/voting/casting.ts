// Casts the ballot of a submitted form, ordinary or provisional.
import { SeeOther, type Acting } from '#http';
import { Rejection } from '#kernel';
import type { Forms } from '#web/forms.ts';
import { nextVoterPath } from '#web/pages/community/phones/paths.ts';

interface Paths {
  /** Where the voter goes next. */
  readonly next: string;
  /** Where the next person on a shared phone finds the same ballot. */
  readonly sameBallot: string;
}

export async function castFromForm(forms: Forms, ballot: object, acting: Acting, paths: Paths): Promise<SeeOther> {
  const { phone } = acting;
  if (!phone) return forms.choose(ballot, acting, paths.next);
  try {
    return await forms.choose(ballot, acting, nextVoterPath(paths.sameBallot));
  } catch (error) {
    // A second tap can overtake the lock. Asking for the PIN would leave the choice in a form for the next person.
    const isSecondTap = error instanceof Rejection && error.name === 'PinRequired' && forms.isRepeat(acting);
    if (!isSecondTap) throw error;
    await phone.lock();
    return new SeeOther(nextVoterPath(paths.sameBallot, { wasCastBefore: true }));
  }
}
