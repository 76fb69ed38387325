// The decider and command handler for adding a place.
import { CommandHandler } from '@nestjs/cqrs';
import { charter, CHARTER_STREAM, holdsRole, membership, memberStream, type Membership } from '#community';
import { DeciderHandler } from '#http';
import { accept, decider, refuse, type Act } from '#kernel';
import { actsFor, canHold, isInNameOf, loadHolder, type Holder } from '../lot-state/holder.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { RegisterPlace } from './place.commands.ts';
import { placeFold, placeStream, type Place, type PlaceEvent } from './place.ts';
import { movementRejections } from './rejections.ts';

const placeRegistrationDecider = decider<PlaceEvent, Place>()({
  ...placeFold,
  decide: {
    RegisterPlace(
      { name, party }: RegisterPlace,
      _,
      act: Act & { readonly standing: Membership; readonly holder: Holder },
    ) {
      const { standing, holder } = act;
      const isOfficer = holdsRole(standing, 'keeper') || holdsRole(standing, 'steward');
      if (!isOfficer && !actsFor(holder, { act, membership: standing }, 'transfers'))
        return refuse(movementRejections.MayNotAddPlace());
      if (!isInNameOf(act, holder)) return refuse(custodyRejections.InAnotherName());
      if (!canHold(holder)) return refuse(custodyRejections.CannotHold({ party }));
      return accept({ type: 'PlaceRegistered', data: { place: act.newId(), name: name.trim(), party } });
    },
  },
});

@CommandHandler(RegisterPlace)
export class RegisterPlaceHandler extends DeciderHandler(placeRegistrationDecider, RegisterPlace, {
  stream: (_, act) => placeStream(act.newId()),
  context: ({ party }, load, { actor }) => ({
    standing: load(membership, memberStream(actor)),
    holder: loadHolder(party, load(charter, CHARTER_STREAM), load),
  }),
}) {}
