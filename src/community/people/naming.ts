// Decides name corrections. People correct their own names. A steward corrects the name of an imported member who has
// no account.
import { accept, decider, refuse, type Act } from '#kernel';
import { holdsRole, type Membership } from '../directory/membership.ts';
import { communityRejections as rejections } from '../directory/rejections.ts';
import type { CorrectName } from './naming.commands.ts';
import { isLinked, person, type Person, type PersonEvent } from '../directory/person.ts';

export interface NamingContext {
  /** The membership of the person who sends the command. */
  readonly officer: Membership;
  /** Whether the person has a membership record of any kind, or was imported from a register. */
  readonly isOnRecord: boolean;
}

export const nameCorrectionDecider = decider<PersonEvent, Person>()({
  ...person,
  decide: {
    CorrectName({ person: id, name }: CorrectName, state, { actor, officer, isOnRecord }: NamingContext & Act) {
      if (!isLinked(state) && !isOnRecord) return refuse(rejections.PersonNotLinked());
      const mayCorrect = isLinked(state) ? actor === id : holdsRole(officer, 'steward');
      if (!mayCorrect) return refuse(rejections.NotYourName());
      return accept({ type: 'NameCorrected', data: { person: id, name } });
    },
  },
});
